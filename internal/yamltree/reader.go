package yamltree

import (
	"cmp"
	"fmt"
	"strings"

	"go.yaml.in/yaml/v3"

	"tailor/internal/diag"
	"tailor/internal/source"
)

// The types and styles of yaml.v3. Other types are String, other styles are Plain.
var (
	types  = map[string]Type{"!!null": Null, "!!bool": Bool, "!!int": Int, "!!float": Float, "!!timestamp": Time}
	styles = map[yaml.Style]Style{
		yaml.SingleQuotedStyle: SingleQuoted, yaml.DoubleQuotedStyle: DoubleQuoted,
		yaml.LiteralStyle: Literal, yaml.FoldedStyle: Folded,
	}
)

// reader converts yaml.v3 nodes to Nodes. yaml.v3 records only where a node starts, so reader finds its end in the
// text.
type reader struct {
	file     *source.File
	text     string
	anchors  map[*yaml.Node]*Node // the anchored nodes that are completely read
	values   int                  // the number of values so far
	bytes    int                  // the length of the texts that aliases repeat
	end      int                  // where the last value ended
	badTagAt map[int]bool         // start offsets of the values with an unsupported tag
	faults   []diag.Diagnostic

	offset, line, column int // where the last node started
}

func (r *reader) fail(code diag.Code, at source.Span, message, help string) {
	r.faults = append(r.faults, diag.New(code, at, message, help))
}

// node converts n, which is nested in level maps and lists. After a fault it may return a null scalar instead.
func (r *reader) node(n *yaml.Node, level int) *Node {
	start := r.seekStart(n)
	r.end = start
	if n.Kind == yaml.AliasNode {
		return r.alias(n, level)
	}
	r.checkTag(n)
	out := NewScalar("", Null, Plain, r.file.Span(start, start))
	switch {
	case !r.withinLimits(start, 1, level+min(len(n.Content), 1)):
	case n.Kind == yaml.MappingNode:
		out = r.mapping(n, start, level+1)
	case n.Kind == yaml.SequenceNode:
		out = r.list(n, start, level+1)
	default:
		out = r.scalar(n, start)
	}
	if n.Anchor != "" {
		r.anchors[n] = out
	}
	return out
}

// checkTag reports a tag that changes the type of a value, or that Image Customizer does not know.
func (r *reader) checkTag(n *yaml.Node) {
	bare := yaml.Node{Kind: n.Kind, Value: n.Value, Style: n.Style &^ yaml.TaggedStyle}
	if n.Style&yaml.TaggedStyle == 0 || n.Tag == bare.ShortTag() || n.Tag == "!!str" && n.Kind == yaml.ScalarNode {
		return
	}
	at := r.wordAt(r.offset + strings.IndexByte(r.text[r.offset:], '!'))
	d := diag.New(CodeTag, at, "the tag `"+at.Text()+"` is not supported", tagHelp(n))
	if !strings.HasPrefix(n.Tag, "!!") { // its parser does act on the standard tags, such as `!!binary`
		d.Notes = []string{"Image Customizer would silently ignore it"}
	}
	r.badTagAt[r.end] = true
	r.faults = append(r.faults, d)
}

// withinLimits adds values to r.values, and reports whether that total is within MaxValues and depth is within
// MaxDepth. If not, it records a fault at the offset at; the fault for MaxValues is recorded only once.
func (r *reader) withinLimits(at, values, depth int) bool {
	r.values += values
	switch {
	case r.values > MaxValues:
		if r.values-values <= MaxValues {
			r.fail(CodeValues, r.wordAt(at),
				fmt.Sprintf("the file has more than %d values, with its aliases expanded", MaxValues),
				"use fewer aliases, or split the file")
		}
	case depth > MaxDepth:
		r.fail(CodeDepth, r.wordAt(at), fmt.Sprintf("more than %d levels of nesting", MaxDepth), "write it with fewer levels")
	default:
		return true
	}
	return false
}

// alias returns the anchored node that the alias n refers to. If the alias forms a cycle or exceeds a limit, it returns
// a null scalar, and r has a fault.
func (r *reader) alias(n *yaml.Node, level int) *Node {
	at := r.file.Span(r.end, r.end+len("*")+len(n.Value))
	r.end = at.End
	target := r.anchors[n.Alias]
	if target == nil {
		r.fail(CodeAliasCycle, at, "the alias `"+at.Text()+"` is inside the value that it refers to",
			"replace the alias with a literal value")
	}
	if target == nil || !r.withinLimits(at.Start, target.size, level+int(target.depth)) {
		return NewScalar("", Null, Plain, at)
	}
	wasWithinLimit := r.bytes <= MaxBytes
	if r.bytes += target.bytes; r.bytes > MaxBytes {
		if wasWithinLimit {
			r.faults = append(r.faults, TooLong(at, "with its aliases expanded, "))
		}
		return NewScalar("", Null, Plain, at)
	}
	return target
}

// TooLong returns the error for a config with more than MaxBytes of text. prefix starts the message; it is empty or
// ends with a space.
func TooLong(at source.Span, prefix string) diag.Diagnostic {
	return diag.New(CodeText, at, fmt.Sprintf("%sthe config would have more than %d MiB", prefix, MaxBytes>>20),
		"move long texts into separate files, and refer to them by path")
}

// list converts the sequence n, which starts at the offset start. level is the nesting depth of its items.
func (r *reader) list(n *yaml.Node, start, level int) *Node {
	items := make([]*Node, len(n.Content))
	for i, child := range n.Content {
		items[i] = r.node(child, level)
	}
	r.skipClosingBracket(start)
	return NewList(items, r.file.Span(start, r.end))
}

// mapping converts the map n, which starts at the offset start. It reports duplicate keys and expands a merge key.
// level is the nesting depth of its values.
func (r *reader) mapping(n *yaml.Node, start, level int) *Node {
	entries := make([]Entry, len(n.Content)/2)
	keys := make(map[string]*Key, len(entries))
	for i := range entries {
		key := r.key(n.Content[2*i])
		entries[i] = Entry{key, r.node(n.Content[2*i+1], level)}
		if first := keys[key.Name]; first != nil {
			help := "merge the two values, or rename one of the keys"
			if isMergeKey(key) {
				help = "write one `<<` with a list: `<<: [*a, *b]`"
			}
			d := diag.New(CodeDuplicateKey, key.Span, "duplicate key `"+key.Name+"`", help)
			d.Labels = append(d.Labels, diag.Label{Span: first.Span, Text: "first written here"})
			r.faults = append(r.faults, d)
		}
		keys[key.Name] = key
	}
	r.skipClosingBracket(start)
	if !strings.HasPrefix(r.text[start:], "{") {
		start = entries[0].Key.Span.Start
	}
	if isMergeKey(keys["<<"]) {
		entries = r.expandMergeKey(entries, keys)
	}
	return NewMap(entries, r.file.Span(start, r.end))
}

// key converts the map key n. It records a fault unless n is a scalar with text, or an alias of a scalar.
func (r *reader) key(n *yaml.Node) *Key {
	start := r.seekStart(n)
	if !isImplicitNull(n) && (n.Kind == yaml.ScalarNode || n.Kind == yaml.AliasNode && n.Alias.Kind == yaml.ScalarNode) {
		k := r.node(n, 0)
		return &Key{Name: cmp.Or(k.Value, n.Value), Type: k.Type, Style: k.Style, Span: r.file.Span(start, r.end)}
	}
	at := r.wordAt(start)
	help := "put quotes around it, as in `\"{{ name }}\"`"
	if strings.HasPrefix(r.text[max(start-1, 0):], "{{") {
		help = "write `${name}` for an axis or a param, or quote the text: `\"{{ name }}\"`"
	}
	r.fail(CodeKeyShape, at, "a key must be a string", help)
	return &Key{Name: at.Text(), Span: at}
}

// isMergeKey reports whether k is YAML's merge key, an unquoted `<<`. k may be nil.
func isMergeKey(k *Key) bool { return k != nil && k.Name == "<<" && k.Style == Plain }

// expandMergeKey returns entries with `<<` replaced by the entries of the maps that it names. The keys in explicitKeys
// override merged ones, and an earlier map overrides a later one.
func (r *reader) expandMergeKey(entries []Entry, explicitKeys map[string]*Key) []Entry {
	var out []Entry
	inherited := map[string]bool{}
	for _, e := range entries {
		if !isMergeKey(e.Key) {
			out = append(out, e)
			continue
		}
		maps := []*Node{e.Value}
		if e.Value.Kind == List {
			maps = e.Value.Items
		}
		for _, m := range maps {
			if m.Kind != Map && !r.badTagAt[m.Span.Start] { // as in `<<: !include x`
				at := m.Span
				if e.Value.Kind != List { // the span of an alias points to its anchor
					at = e.Key.Span
				}
				r.fail(CodeMergeKey, at, "the value of `<<` must be a map or a list of maps, not a "+m.Kind.String(),
					"refer to a map with `*anchor`, or quote the key to make it a plain string: `\"<<\"`")
			}
			for _, e := range m.Entries {
				if written := explicitKeys[e.Key.Name]; written != nil {
					written.Shadows = true
				} else if !inherited[e.Key.Name] {
					inherited[e.Key.Name] = true
					out = append(out, e)
				}
			}
		}
	}
	return out
}

// scalar converts the scalar n, which starts at the offset start, and sets r.end to its end. A plain string that cannot
// be printed as plain on one line gets the style DoubleQuoted.
func (r *reader) scalar(n *yaml.Node, start int) *Node {
	r.end = scalarEnd(r.text, start, n)
	span := r.file.Span(start, r.end)
	typ := types[n.ShortTag()]
	style := styles[n.Style&^yaml.TaggedStyle]
	if style == Plain && typ == String && (span.Text() != n.Value || strings.Contains(n.Value, "\t") || n.Style != 0) {
		style = DoubleQuoted // the text is on several lines, or only its tag makes it a string
	}
	return NewScalar(n.Value, typ, style, span)
}
