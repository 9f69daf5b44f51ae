package explain

// The parts of a [Story].
type (
	// Event is what one layer did to the path.
	Event = event
	// Name is a `${name}` in the value, with what it stands for.
	Name = nameUse
	// Item is an item of a list, with the layer that it comes from.
	Item = item
	// GoneItem is an item that a layer removed.
	GoneItem = goneItem
	// Key is a key of a map, with the place of its value.
	Key = key
	// Place is a file, a line and a column.
	Place = place
)
