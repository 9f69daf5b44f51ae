package matrix

// Products returns the selectors that [Describe] would write if it had the space.
func Products(some, all []Cell) []Selector {
	inside, outside := partitionCells(some, all)
	axes := axesOf(all)
	return coveringSelectors(axes, axes.coordinates(inside), axes.coordinates(outside), len(all))
}
