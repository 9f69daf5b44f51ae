package configschema_test

import (
	"fmt"
	"path"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/rogpeppe/go-internal/txtar"
	"github.com/santhosh-tekuri/jsonschema/v6"
	"pgregory.net/rapid"

	"tailor/docs/schema"
	"tailor/internal/configschema"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// compile compiles the text before the first file of an archive as s.yaml.
func compile(archive string) (*configschema.Schema, []diag.Diagnostic) {
	files := txtar.Parse([]byte("-- s.yaml --\n" + archive)).Files
	read := func(name source.Word) (*yamltree.Node, []diag.Diagnostic) {
		for _, f := range files {
			if f.Name == path.Join(path.Dir(name.Span.File.Path), name.Value) {
				return yamltree.Parse(source.New(f.Name, f.Data))
			}
		}
		return nil, []diag.Diagnostic{diag.New(configschema.CodeNotFound, name.Span, "no such file", "")}
	}
	return configschema.Compile(source.Word{Value: "s.yaml", Span: source.NewPath("s.yaml").Whole()}, read)
}

func parse(text string) *yamltree.Node {
	n, faults := yamltree.Parse(source.New("config", []byte(text)))
	if len(faults) > 0 {
		panic(&faults[0])
	}
	return n
}

// said returns the faults of a schema or else the violations of a config, a line for each.
func said(archive, config string) string {
	var lines []string
	s, faults := compile(archive)
	for _, d := range faults {
		lines = append(lines, fmt.Sprintf("%s at %s: %s", d.Code, d.Primary().Span.Text(), d.Message))
	}
	if s != nil {
		for _, v := range s.Check(parse(config), 3) {
			line := strings.Join(append(append([]string{v.Message(nil)}, v.Notes...), v.Help), "; ")
			lines = append(lines, strings.TrimSuffix(line, "; "))
		}
	}
	return strings.Join(lines, "\n")
}

const (
	draft4 = "$schema: http://json-schema.org/draft-04/schema#\n"
	draft7 = "$schema: http://json-schema.org/draft-07/schema#\n"
	// published has the form of Image Customizer's schema, without its `$id`.
	published = `
properties: {packages: {$ref: '#/$defs/Packages'}, mountPoint: {$ref: '#/$defs/MountPoint'}}
$defs:
  Packages: {properties: {update: true}, additionalProperties: false}
  MountPoint: {type: object, properties: {path: true}}`
	unknown = " is not allowed: the schema has no such key; "
	notNull = "it must be null, not the number `1`"
)

func TestCheck(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ name, schema, config, want string }{
		{"typo", "{properties: {packages: true}, additionalProperties: false}", "pakages: 1",
			"`pakages`" + unknown + "did you mean `packages`?"},
		{"at most 3", "items: {required: [a, b]}", "[{}, {}]",
			"`[*].a` is missing; add it\n`[*].b` is missing; add it\n`[*].a` is missing; add it"},
		{"number as text", "type: string", "1.10",
			"it must be a string, not the number `1.10`; put quotes around it: `\"1.10\"`"},
		{"no unit", `{type: string, pattern: '^\d+M$'}`, "8",
			"it must be a string, not the number `8`; write a string that matches `^\\d+M$`"},
		{"yes", "type: boolean", "yes", "it must be a boolean, not the string `yes`; write `true`"},
		{"null", "items: {type: array}", "[~]", "`[*]` must be a list, not null; give it a value, or remove it"},
		{"integers", "items: {type: integer, enum: [493, 31, 1000]}", "[0755, 0x1F, 1e3, 1_000]", ""},
		{"strings", "items: {type: string}", "[2026-01-15, .inf, .nan, on, 12:30]", ""},
		{"octal", "maximum: 493", "0777", "it must be at most 493, not `0777`, which is 511"},
		{"enum", "enum: [home, pro]", "hme", "it must be `home` or `pro`, not `hme`; did you mean `home`?"},
		{"other types", "enum: [null, [a], '1']", "1", "it must be `null`, `[\"a\"]` or `\"1\"`, not `1`"},
		{"unique", "uniqueItems: true", "[a, a]", "it has `a` twice"},
		{"not", "not: {}", "1", "it violates `not` of the schema"},
		{"names", "additionalProperties: {propertyNames: {maxLength: 1}}", "{a: {xy: 1}, b: {}, c: {}}",
			"`a.xy` is not allowed; remove or rename it"},
		{"meant by type", "oneOf: [{type: string}, {type: integer, minimum: 2}]", "1", "it must be at least 2, not `1`"},
		{"meant by key", "anyOf: [{properties: {k: {const: a}}}, {required: [x]}]", "k: b", "`x` is missing; add it"},
		{"no type", "anyOf: [{type: string}, {type: integer}]", "[]", "it must be a string or an integer, not a list"},
		{"none meant", "anyOf: [{required: [a]}, {required: [b]}]", "{}", "it matches none of the alternatives of `anyOf`; " +
			"for one of them, `a` is missing; for one of them, `b` is missing"},
		{"two fit", "oneOf: [true, true]", "1", "it matches more than one of the alternatives of `oneOf`"},
		{"no echo", "{allOf: [{properties: {a: {const: 1}}}], unevaluatedProperties: false}", "a: 22",
			"`a` must be `1`, not `22`"},
		{"draft 4", draft4 + "minimum: 3\nexclusiveMinimum: true", "3", "it must be more than 3, not `3`"},
		{"format, draft 7", draft7 + "format: ipv4", "x", "it must have the format `ipv4`: expected four decimals"},
		{"format, later", "format: ipv4", "x", ""},
		{"dynamic", "{$id: strict, $dynamicAnchor: n, $ref: tree, properties: {x: false}, " +
			"$defs: {t: {$id: tree, $dynamicAnchor: n, items: {$dynamicRef: '#n'}}}}", "[{x: 1}]",
			"`[*].x` is not allowed; remove or rename it"},
		{"Image Customizer's", "$id: https://example.com/imagecustomizerapi/config" + published,
			"{packages: {installLists: [a]}, mountPoint: /}", ""},
		{"somebody else's", published, "mountPoint: /",
			"`mountPoint` must be a map, not the string `/`; write a map with `path`"},

		{"files", "$ref: d/a.json\n-- d/a.json --\n$ref: '../b%20c#/$defs/x'\n-- b c --\n$defs: {x: {type: 'null'}}",
			"1", notNull},
		{"beside an address", "{$id: 'https://example.com/s', $ref: a}\n-- a --\ntype: 'null'", "1", notNull},
		{"parts with addresses", "{$id: 'https://example.com/s', $ref: /p, $defs: {x: {$id: /p, type: 'null'}}}",
			"1", notNull},
		{"data is no reference", "{default: {$ref: a}, properties: {$ref: true}}", "1", ""},
		{"loop", "$ref: '#'", "1", "it cannot be checked: a `$ref` refers to itself; " +
			"remove that `$ref`, or move it below `properties` or `items`"},
		{"endless", "{$id: d/s, $ref: s.yaml}", "1", "T0221 at s.yaml: the schema refers to more than 1000 files"},
		{"missing", "$ref: a", "1", "T0223 at a: no such file"},
		{"nowhere", "$ref: '#/x'", "1", "T0221 at '#/x': `$ref` cannot be resolved: `s.yaml` has no `#/x`"},
		{"address", "$ref: urn:a", "1", "T0221 at urn:a: `$ref` points to `urn:a`, which is not a file in the workspace"},
		{"empty", "", "1", "T0224 at s.yaml: the schema `s.yaml` is empty"},
		{"draft", "$schema: mine", "1", "T0224 at mine: unknown draft `mine`"},
		{"invalid", "minItems: -1", "1",
			"T0224 at -1: `s.yaml` is not a JSON Schema: `minItems` must be at least 0, not `-1`"},
	} {
		if diff := cmp.Diff(tt.want, said(tt.schema, tt.config)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", tt.name, diff)
		}
	}
}

// grow draws a text in which each `@` of a form is another such text. The first forms have no `@`.
func grow(t *rapid.T, depth, leaves int, forms ...string) string {
	from := forms
	if depth == 0 {
		from = forms[:leaves]
	}
	text := rapid.SampledFrom(from).Draw(t, "form")
	for strings.Contains(text, "@") {
		text = strings.Replace(text, "@", grow(t, depth-1, leaves, forms...), 1)
	}
	return text
}

func decoded(text []byte) any {
	v, _ := jsonschema.UnmarshalJSON(strings.NewReader(string(text)))
	return v
}

// library returns the verdict of the library alone.
func library(json []byte) func(yaml string) error {
	c := jsonschema.NewCompiler()
	c.AddResource("urn:s", decoded(json))
	s := c.MustCompile("urn:s")
	return func(yaml string) error { return s.Validate(decoded(yamltree.AppendJSON(nil, parse(yaml)))) }
}

// TestSameVerdict checks that passing over the values that plainly fit changes no verdict.
func TestSameVerdict(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.SampledFrom([]string{"", draft7}).Draw(t, "draft") + "items: " + grow(t, 3, 6,
			"true", "false", "{type: string}", "{type: integer}", "{maxLength: 1}", "{$ref: '#', required: [b]}",
			"{items: @}", "{type: array, items: @}", "{type: object, properties: {a: @, b: @}}", "{anyOf: [@, @]}",
			"{properties: {a: @}, additionalProperties: @}", "{properties: {b: @}, required: [a]}")
		validate := library(yamltree.AppendJSON(nil, parse(text)))
		for range 5 {
			config := "- " + grow(t, 2, 5, "1", "x", "xy", "null", "{}", "[@]", "{a: @}", "{a: @, b: @}")
			if got, want := said(text, config), validate(config); (got == "") != (want == nil) {
				t.Fatalf("%s\n%s\ngives %q, the library %v", text, config, got, want)
			}
		}
	})
}

func TestForEditor(t *testing.T) {
	t.Parallel()
	s, faults := compile(`
type: object
required: [uid]
additionalProperties: false
patternProperties: {^x-: {type: boolean}}
properties:
  uid: {type: integer}
  size: {type: string, pattern: '^\d+M$'}
  mode: {enum: [a, b]}
  env: {additionalProperties: {type: string}}
  list: {type: array, minItems: 5, items: {$ref: '#'}}`)
	if s == nil {
		t.Fatal(faults)
	}
	validate := library(configschema.ForEditor(schema.Text("fragment"), [][]*configschema.Schema{{s}}))
	for config, ok := range map[string]bool{
		"{}": true, "{uid: 1, size: 8M, mode: a, x-y: true, list: [{}], $use: a.yaml}": true,
		"{uid: '${a}', size: '${a}M', mode: '${a}', list: $unset, env: {A: {$text: a}}}":              true,
		"{uid: {$set: 1}, mode: {$default: b}, list: [{$include: a.yaml}], env: {$unset: true}}":      true,
		"{list: {$remove: [{$match: {uid: 1}}], $merge: {key: uid, items: [{uid: 1}]}, $sort: true}}": true,

		"{uld: 1}": false, "{uid: x}": false, "{size: 8}": false, "{size: 8MB}": false, "{mode: {$set: c}}": false,
		"{x-y: 1}": false, "{env: {A: 1}}": false, "{list: {uid: 1}}": false, "{uid: {$sett: 1}}": false,
		"{list: {$append: [{uld: 1}]}}": false, "{list: {$insert: [{after: {}, items: [{uld: 1}]}]}}": false,
		"{list: {$merge: {index: 0, items: [{uld: 1}]}}}": false,
	} {
		if err := validate("config: " + config); (err == nil) != ok {
			t.Errorf("%s: %v", config, err)
		}
	}
	validate = library(configschema.ForEditor(schema.Text("fragment"), [][]*configschema.Schema{{s}, nil}))
	if err := validate("config: {other: 1}"); err != nil {
		t.Errorf("an image without a schema may have any key: %v", err)
	}
}
