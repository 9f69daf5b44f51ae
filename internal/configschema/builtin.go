package configschema

import (
	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// Builtin returns a schema with the keys and values of [ic.Config], for [ForEditor]. Unless it is closed, it allows
// other keys and values too.
func Builtin(closed bool) *Schema {
	b := builtin{closed: closed}
	root := b.ref(ic.Config)
	root = object(root.Entries[0], yamledit.Entry("$defs", object(b.definitions...)))
	name := source.Word{Value: "imagecustomizer.json", Span: source.NewPath("").Whole()}
	read := func(source.Word) (*yamltree.Node, []diag.Diagnostic) { return root, nil }
	s, _ := Compile(name, read) // it depends on no input, and the tests compile it
	return s
}

// builtin turns the types of package ic into a JSON Schema.
type builtin struct {
	closed      bool
	definitions []yamltree.Entry
}

// ref returns a reference to the definition of a type, and adds that definition if it is new.
func (b *builtin) ref(t *ic.Type) *yamltree.Node {
	name := t.Name
	if t.Item != nil {
		name = t.Item.Name + map[ic.Shape]string{ic.List: "List", ic.Map: "Map"}[t.Shape]
	}
	if object(b.definitions...).Get(name) == nil {
		definition := b.define(t)
		b.definitions = append(b.definitions, yamledit.Entry(name, definition))
	}
	return object(yamledit.Entry("$ref", text("#/$defs/"+name)))
}

func (b *builtin) define(t *ic.Type) *yamltree.Node {
	switch t.Shape {
	case ic.Map:
		return b.defineMap(t)
	case ic.List:
		return typed("array", yamledit.Entry("items", b.ref(t.Item)))
	case ic.Integer:
		return typed("integer")
	case ic.Boolean:
		return typed("boolean")
	default:
		return b.defineText(t)
	}
}

func (b *builtin) defineMap(t *ic.Type) *yamltree.Node {
	if t.Keys == nil {
		return typed("object")
	}
	keys := make([]yamltree.Entry, len(t.Keys))
	for i, key := range t.Keys {
		keys[i] = yamledit.Entry(key.Name, b.ref(key.Type))
	}
	types := text("object")
	if t.OrText {
		types = list(text("object"), text("string"))
	}
	return object(yamledit.Entry("type", types), yamledit.Entry("properties", object(keys...)),
		yamledit.Entry("additionalProperties", flag(!b.closed)))
}

func (b *builtin) defineText(t *ic.Type) *yamltree.Node {
	if t.Values == nil && t.Syntax == nil {
		// No type: a number or a boolean is a text too. Editors would not offer a key with an empty schema.
		return object(yamledit.Entry("description", text("A text.")))
	}
	var choices, values []*yamltree.Node
	for _, v := range t.Values {
		values = append(values, text(v))
	}
	if values != nil {
		choices = append(choices, typed("string", yamledit.Entry("enum", list(values...))))
	}
	if !b.closed {
		choices = append(choices, typed("string"))
	} else if t.Syntax != nil {
		choices = append(choices, typed("string", yamledit.Entry("pattern", text(t.Syntax.Pattern))))
	}
	return joined("anyOf", choices)
}

// typed returns a schema with a type and more keywords.
func typed(name string, more ...yamltree.Entry) *yamltree.Node {
	return object(append([]yamltree.Entry{yamledit.Entry("type", text(name))}, more...)...)
}
