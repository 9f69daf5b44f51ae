package yamltree

import (
	"errors"
	"regexp"
	"sort"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/parser"

	"tailor/internal/diag"
	"tailor/internal/source"
)

// syntaxHint recognizes a common YAML syntax error, and holds the diagnostic for it.
type syntaxHint struct {
	code diag.Code
	// errPattern is a regexp for the error messages of the parsers. linePattern is a regexp for the line from the error
	// position on, prefixed with the last character before it that is not a space or a tab. Its first group is the text
	// to underline.
	errPattern, linePattern string
	// In message and help, `%s` stands for the underlined text.
	message, help string
}

// syntaxHints returns the table of hints, in which the first match wins. errText is the parser's message, which
// supplies the name of an unknown anchor.
func syntaxHints(errText string) []syntaxHint {
	_, anchor, _ := strings.Cut(errText, "unknown anchor '")
	anchor, _, _ = strings.Cut(anchor, "'")
	const noColon = "key name|non-map|find expected ':'"
	return []syntaxHint{
		{CodeSecondDocument, "second document", `^.(\S*)`, "a second document starts here",
			"move it into a separate file, because tailor reads only one document per file"},
		{CodeUnknownAnchor, "unknown anchor", `(\*` + anchor + `)\b`,
			"the anchor `&" + anchor + "` is not defined before this alias",
			"define it with `&" + anchor + "` before this line, or quote the text if the `*` belongs to it"},
		{CodeDepth, "max depth", `^.(?:[^[{-]*[[{-]){200}[^[{-]*([[{-])`, "more than 200 levels of nesting",
			"write it with fewer levels"},
		{CodeTab, "any token|tab char", `^\n(\t+)`, "YAML does not allow a tab here", "use spaces"},
		{CodeTab, "tab char", `^.(.*)`, "YAML does not allow a tab here", "use spaces"},
		{CodeSyntax, "incompatible", `^.(.*)`, "this version of YAML is not supported", "remove this line"},

		{CodeSyntax, "escape|hexdecimal", `(\\[^0abtnvfre "'\\N_LP]\w*)`, "`%s` is not a valid escape sequence",
			"write `\\\\` for a backslash, or put the text in single quotes"},
		{CodeSyntax, "end character", `^.(.)`, "this `%s` is never closed", "add the closing `%s`"},
		{CodeSyntax, "end token", `^.(\[)`, "this `[` is never closed", "add the closing `]`"},
		{CodeSyntax, "end token", `^.({)`, "this `{` is never closed", "add the closing `}`"},
		{CodeSyntax, "',' or ']'|node content", `^[^:\n](})`, "a `]` is expected here, not `}`",
			"close every `[` and `{`, and put a `,` between items"},
		{CodeSyntax, "',' or", `^\$({[^{}]*})`, "a value with `$%s` needs quotes between `{ }` or `[ ]`",
			"put quotes around the whole value, or write it on a line of its own without brackets"},
		{CodeSyntax, "',' or", `^.(.*)`, "a `,` or a closing bracket is missing here",
			"put a `,` between items, and quotes around a string that contains brackets or `: `"},

		{CodeSyntax, "any token|node content|mapping keys", "[:,[{\n-] *([]},?@%`].*|- .*)",
			"a value cannot start with this character",
			"put quotes around the value if the character belongs to it, or else remove it"},
		{CodeSyntax, "alphabetic", `[\s[{,]([*&](?:[\w-]*[^-\w\s:,\]}][^,\]}]*)?)(?:[\s,\]}]|$)`,
			"a value that starts with `*` or `&` must be quoted", "put quotes around the value"},
		{CodeSyntax, "block sequence", `(- .*)`, "a list cannot start on the line of its key",
			"start the list on the next line, or write it in `[ ]`"},
		{CodeSyntax, "comment or line break", `([|>].*)`, "a block scalar must start on the line after its `|` or `>`",
			"put the text on the next line, indented, or put quotes around the value"},

		{CodeSyntax, "mapping value", `^(?:[^\n]|\n.*?: )(.*:(?: .*)?)$`, "a value that contains `: ` must be quoted",
			"quote the value if the `:` belongs to it, or put the inner key on a new, indented line"},
		{CodeSyntax, noColon, `^\n(- .*)`, "a list item cannot be on the same level as keys",
			"indent the list under its key; next to another directive, put it under `$append`"},
		{CodeSyntax, noColon, `^.(-\w.*|\S+:\S.*)`, "`%s` is not `key: value`", "put a space after the `-` or the `:`"},
		{CodeSyntax, noColon, `^.(.*)`, "`%s` is not `key: value`",
			"put a `: ` after the key, or indent the line under the value that it continues"},
		{CodeSyntax, "value is not allowed", `^[^\n](.+)`, "there is text after the end of the value",
			"put quotes around the whole value, and check for an unclosed quote above; inside quotes, write `''` for `'` and " +
				"`\\\"` for `\"`"},
	}
}

// explainSyntaxError converts parseErr, the error of yaml.v3 for f, to a diagnostic that locates the problem and says
// what to write instead.
func explainSyntaxError(f *source.File, parseErr error) diag.Diagnostic {
	if at := f.Conflict(); !at.IsZero() {
		return diag.New(CodeSyntax, at, "the file has an unresolved merge conflict",
			"resolve it, and remove the markers `<<<<<<<`, `=======` and `>>>>>>>`")
	}
	errText := parseErr.Error()
	start := f.Offset(firstErrorLine(f, parseErr), 1)
	if at := findNoBreakSpace(f.Text); at >= 0 {
		return diag.New(CodeSyntax, f.Span(at, at+len("\u00a0")),
			"this is a no-break space (U+00A0), which YAML does not treat as a space",
			"replace each one with a normal space")
	}
	if at, message := goccyError(f, errText); message != "" &&
		(at >= start || !strings.HasPrefix(message, "mapping value")) {
		start = at
		errText = message + "; " + errText
	}
	start = len(f.Text) - len(strings.TrimLeft(f.Text[start:], " "))
	if at := findUnclosed(f.Text[:start], firstLine(f.Text[start:])); at >= 0 {
		open := f.Text[at : at+1]
		closing := strings.NewReplacer("[", "]", "{", "}").Replace(open)
		return diag.New(CodeSyntax, f.Span(at, at+1), "this `"+open+"` is never closed", "add the closing `"+closing+"`")
	}
	before := "\n" + strings.TrimRight(f.Text[:start], " \t")
	line, _, _ := strings.Cut(firstLine(f.Text[start:]), " #")
	line = before[len(before)-1:] + strings.TrimRight(line, " ")
	for _, m := range syntaxHints(errText) {
		match := regexp.MustCompile("(?s)" + m.linePattern).FindStringSubmatchIndex(line)
		if match != nil && regexp.MustCompile(m.errPattern).MatchString(errText) {
			at := f.Span(start+match[2]-1, start+match[3]-1)
			fill := strings.NewReplacer("%s", at.Text())
			return diag.New(m.code, at, fill.Replace(m.message), fill.Replace(m.help))
		}
	}
	return diag.New(CodeSyntax, f.Span(start, start+len(line)-1),
		"this line does not match the structure of the lines above it",
		"indent all keys of one level equally, and close all quotes and brackets")
}

// findNoBreakSpace returns the offset of the first no-break space (U+00A0) that is used as indentation or follows a `:`
// or `-`. It returns -1 if there is none, or if text is invalid YAML even with ordinary spaces instead.
func findNoBreakSpace(text string) int {
	const space = "\u00a0"
	if !strings.Contains(text, space) {
		return -1
	}
	at := regexp.MustCompile(`(?m)(?:^ *|[:-])` + space).FindStringIndex(text)
	if _, err := decode(strings.ReplaceAll(text, space, " ")); err != nil || at == nil {
		return -1
	}
	return at[1] - len(space)
}

// findUnclosed returns the offset of the last bracket or quote that is still open at the end of text, or -1. rest is
// the remainder of the last line of text. Lines inside a bracket are indented deeper than the line that opens it, so
// the bracket is considered unclosed only if a later line is not.
func findUnclosed(text, rest string) int {
	at := len(text) - 1
	if at >= 0 && strings.IndexByte(`"'`, text[at]) >= 0 { // the parser took it for the closing one
		at = strings.LastIndexByte(text[:at], text[at])
	} else {
		for closed := 0; at >= 0; at-- {
			closed += strings.Count(text[at:at+1], "]") + strings.Count(text[at:at+1], "}")
			if text[at] == '[' || text[at] == '{' {
				closed--
			}
			if closed < 0 {
				break
			}
		}
	}
	if at < 0 {
		return -1
	}
	lines := strings.Split(text[strings.LastIndexByte(text[:at], '\n')+1:]+rest, "\n")
	indent := func(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }
	for _, line := range lines[1:] {
		word := strings.TrimSpace(line)
		if word != "" && strings.IndexByte("#]}", word[0]) < 0 && indent(line) <= indent(lines[0]) {
			return at
		}
	}
	return -1
}

// firstErrorLine returns the first line of f at which yaml.v3 fails with parseErr. It bisects on prefixes of the text,
// because the error itself often names a different line.
func firstErrorLine(f *source.File, parseErr error) int {
	if second, ok := errors.AsType[secondDocumentError](parseErr); ok {
		return second.line
	}
	return 1 + sort.Search(strings.Count(f.Text, "\n"), func(line int) bool {
		_, err := decode(f.Text[:f.Offset(line+2, 1)])
		return err != nil && err.Error() == parseErr.Error()
	})
}

// goccyError parses f with goccy/go-yaml, and returns the offset and the message of its error, or "" if there is none.
// errText is the message of yaml.v3. It skips large or deeply nested texts, which take too much time and memory, and a
// `*` without a name, which goccy/go-yaml accepts.
func goccyError(f *source.File, errText string) (at int, message string) {
	defer func() { _ = recover() }()
	if len(f.Text) > 32<<10 || strings.Contains(errText, "max depth") || strings.Contains(errText, "alphabetic") {
		return 0, ""
	}
	_, err := parser.ParseBytes([]byte(f.Text), 0, parser.AllowDuplicateMapKey())
	var syntaxErr yaml.Error
	if !errors.As(err, &syntaxErr) {
		return 0, ""
	}
	p := syntaxErr.GetToken().Position
	return f.Offset(p.Line, p.Column), syntaxErr.GetMessage()
}
