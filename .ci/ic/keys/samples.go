package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"log"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	api "github.com/microsoft/azure-linux-image-tools/toolkit/tools/imagecustomizerapi"
)

// decode reads a YAML text into a new value of a type, as Image Customizer does. It returns nil if that fails.
func decode(typ reflect.Type, yaml string) *reflect.Value {
	v := reflect.New(typ)
	if api.UnmarshalYaml([]byte(yaml), v.Interface()) != nil {
		return nil
	}
	return &v
}

// accepts reports whether a YAML text is a valid value of a type.
func accepts(typ reflect.Type, yaml string) bool {
	v := decode(typ, yaml)
	if v == nil {
		return false
	}
	validator, ok := v.Interface().(api.HasIsValid)
	return !ok || validator.IsValid() == nil
}

// acceptsAnyText reports whether a type takes free text, or text with a syntax that tailor does not check: a path or a
// date.
func acceptsAnyText(typ reflect.Type) bool {
	samples := []string{`"nonsense"`, `"/a/path"`, `"2020-01-01"`}
	return slices.ContainsFunc(samples, func(sample string) bool { return accepts(typ, sample) })
}

// syntaxOf returns the name of the ic.Syntax that a type accepts, or "".
func syntaxOf(typ reflect.Type) string {
	switch {
	case accepts(typ, "1G"):
		return "Size"
	case accepts(typ, "0fc63daf-8483-4772-8e79-3d69d8477de4"):
		return "UUID"
	case accepts(typ, `"644"`):
		return "Mode"
	}
	return ""
}

// stringLiterals returns the string literals of a package that could be the name of a value, sorted. The typed
// constants alone would miss some values, such as most partition types.
func stringLiterals(dir string) (words []string) {
	isName := regexp.MustCompile(`^[A-Za-z][\w.-]{0,34}$`).MatchString // shorter than a UUID
	names, _ := filepath.Glob(filepath.Join(dir, "*.go"))
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			log.Fatal(err)
		}
		for n := range ast.Preorder(file) {
			if literal, ok := n.(*ast.BasicLit); ok && literal.Kind == token.STRING {
				if word, _ := strconv.Unquote(literal.Value); isName(word) {
					words = append(words, word)
				}
			}
		}
	}
	slices.Sort(words)
	return slices.Compact(words)
}
