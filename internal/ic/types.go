package ic

import "slices"

// Type describes what Image Customizer accepts for one field of a config. It also accepts null everywhere. The types
// are generated into types_table.go; .ci/ic/keys says how.
type Type struct {
	// Name is that of the type in Image Customizer's source, and for a map also under `$defs` of its JSON Schema. Lists
	// and maps without Keys have none.
	Name  string
	Shape Shape

	// Keys are the keys of a map with fixed keys. It is nil for a map that accepts any key.
	Keys []Key
	// OrText is true for a map that may also be written as one text, as in `mountPoint: /`.
	OrText bool
	// Item is the type of the items of a list, or of the values of a map that may have any keys.
	Item *Type

	// A text must be one of Values or have the Syntax. Without both, it may be any text.
	Values []string
	Syntax *Syntax
}

// Shape is the kind of a value.
type Shape uint8

// The shapes. Any scalar is a Text: Image Customizer reads `3.0` and `true` as they are written.
const (
	Text Shape = iota
	Integer
	Boolean
	List
	Map
)

// Key is a key of a map.
type Key struct {
	Name string
	Type *Type
	// NotInSchema is true for a key that the published JSON Schema leaves out.
	NotInSchema bool
}

// Syntax describes the valid strings of a type if there are too many to list.
type Syntax struct {
	// Name describes such a string in messages, and Pattern is a regular expression for it.
	Name, Pattern string
}

// The syntaxes.
var (
	Size = &Syntax{"a size with the unit K, M, G or T", `^\d+[KMGT]$`}
	Mode = &Syntax{"an octal number from 000 to 777, such as \"644\"", `^0*[0-7]{1,3}$`}
	UUID = &Syntax{"a UUID", `^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$`}
)

// The types that have nothing but a shape.
var (
	anyText    = &Type{Name: "string", Shape: Text}
	anyInteger = &Type{Name: "int", Shape: Integer}
	anyBoolean = &Type{Name: "bool", Shape: Boolean}
)

// Config is the type of a whole config.
var Config = typeConfig

// SchemaID ends the `$id` of the JSON Schema that Image Customizer publishes.
const SchemaID = "/imagecustomizerapi/config"

// Get returns the type of the value at a key, or nil if t has no such key or is nil itself.
func (t *Type) Get(name string) *Type {
	if t == nil || t.Shape != Map {
		return nil
	}
	for i := range t.Keys {
		if t.Keys[i].Name == name {
			return t.Keys[i].Type
		}
	}
	return t.Item
}

// KeyNames returns the names of the keys of a map.
func (t *Type) KeyNames() []string {
	names := make([]string, len(t.Keys))
	for i, key := range t.Keys {
		names[i] = key.Name
	}
	return names
}

// Element returns the type of the items if t is a list, and else t.
func (t *Type) Element() *Type {
	if t != nil && t.Shape == List {
		return t.Item
	}
	return t
}

// Walk calls visit for t and each map with fixed keys in it, parents first. path leads from t to the map, as in
// `os`, `users[*]`, `password`.
func (t *Type) Walk(visit func(path []string, m *Type)) { t.walk(nil, visit) }

// walk implements [Type.Walk]. path leads from the root of the walk to t.
func (t *Type) walk(path []string, visit func([]string, *Type)) {
	visit(path, t)
	for _, key := range t.Keys {
		if key.Type.Element().Keys == nil {
			continue
		}
		step := key.Name
		if key.Type.Shape == List {
			step += "[*]"
		}
		key.Type.Element().walk(append(slices.Clip(path), step), visit)
	}
}

// SectionOf returns the top-level key of a config below which a key belongs, such as `os` for `hostname`. It returns ""
// for an unknown key, and for `image`, which is more likely meant as the name of the image.
func SectionOf(key string) string {
	for _, section := range append([]string{"os"}, Config.KeyNames()...) { // `iso` and `pxe` repeat some keys of `os`
		if Config.Get(section).Get(key) != nil && key != "image" {
			return section
		}
	}
	return ""
}
