package configschema

import (
	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// Builtin returns a schema with the keys and values of [ic.Config], for [ForEditor]. If closed is false, the schema
// allows other keys and values too.
func Builtin(closed bool) *Schema {
	b := builtinBuilder{closed: closed}
	root := b.ref(ic.Config)
	root = newMap(root.Entries[0], yamledit.Entry("$defs", newMap(b.definitions...)))
	name := source.Word{Value: "imagecustomizer.json", Span: source.NewPath("").Whole()}
	read := func(source.Word) (*yamltree.Node, []diag.Diagnostic) { return root, nil }
	s, _ := Compile(name, read) // it depends on no input, and the tests compile it
	return s
}

// builtinBuilder turns the types of package ic into a JSON Schema.
type builtinBuilder struct {
	closed      bool
	definitions []yamltree.Entry
}

// ref returns a reference to the definition of a type, and adds that definition if it is new.
func (b *builtinBuilder) ref(t *ic.Type) *yamltree.Node {
	name := t.Name
	if t.Item != nil {
		name = t.Item.Name + map[ic.Shape]string{ic.List: "List", ic.Map: "Map"}[t.Shape]
	}
	if newMap(b.definitions...).Get(name) == nil {
		definition := b.define(t)
		b.definitions = append(b.definitions, yamledit.Entry(name, definition))
	}
	return newMap(yamledit.Entry("$ref", newString("#/$defs/"+name)))
}

func (b *builtinBuilder) define(t *ic.Type) *yamltree.Node {
	switch t.Shape {
	case ic.Map:
		return b.defineMap(t)
	case ic.List:
		return typeSchema("array", yamledit.Entry("items", b.ref(t.Item)))
	case ic.Integer:
		return typeSchema("integer")
	case ic.Boolean:
		return typeSchema("boolean")
	default:
		return b.defineText(t)
	}
}

func (b *builtinBuilder) defineMap(t *ic.Type) *yamltree.Node {
	if t.Keys == nil {
		return typeSchema("object")
	}
	keys := make([]yamltree.Entry, len(t.Keys))
	for i, key := range t.Keys {
		keys[i] = yamledit.Entry(key.Name, b.ref(key.Type))
	}
	types := newString("object")
	if t.OrText {
		types = newList(newString("object"), newString("string"))
	}
	return newMap(yamledit.Entry("type", types), yamledit.Entry("properties", newMap(keys...)),
		yamledit.Entry("additionalProperties", newBool(!b.closed)))
}

func (b *builtinBuilder) defineText(t *ic.Type) *yamltree.Node {
	if t.Values == nil && t.Syntax == nil {
		// No type: a number or a boolean is a text too. Editors would not offer a key with an empty schema.
		return newMap(yamledit.Entry("description", newString("A string.")))
	}
	var choices, values []*yamltree.Node
	for _, v := range t.Values {
		values = append(values, newString(v))
	}
	if values != nil {
		choices = append(choices, typeSchema("string", yamledit.Entry("enum", newList(values...))))
	}
	if !b.closed {
		choices = append(choices, typeSchema("string"))
	} else if t.Syntax != nil {
		choices = append(choices, typeSchema("string", yamledit.Entry("pattern", newString(t.Syntax.Pattern))))
	}
	if t.Syntax == ic.Mode { // it needs no quotes
		choices = append(choices, typeSchema("integer"))
	}
	return combineSchemas("anyOf", choices)
}

// typeSchema returns the schema `{ type: name }`, followed by the keywords in more.
func typeSchema(name string, more ...yamltree.Entry) *yamltree.Node {
	return newMap(append([]yamltree.Entry{yamledit.Entry("type", newString(name))}, more...)...)
}
