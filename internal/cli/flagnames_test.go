package cli_test

import (
	"go/constant"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"

	"tailor/internal/cli"
)

// TestFlagNames checks that each flag that the code names is declared. urfave/cli treats a misspelt name as a flag that
// was not given. The code names a flag with a constant of the type flagName, or with a string such as "--force".
func TestFlagNames(t *testing.T) {
	t.Parallel()
	loaded, err := packages.Load(&packages.Config{Mode: packages.LoadSyntax}, ".")
	if err != nil || packages.PrintErrors(loaded) > 0 {
		t.Fatal("cannot load the package: ", err)
	}
	pkg := loaded[0]
	flagName := pkg.Types.Scope().Lookup("flagName").Type()
	dashed := regexp.MustCompile(`^--[a-z][a-z-]*$`)
	ofOtherTools := []string{"--platform"}
	declared := cli.DeclaredFlags()
	checked := 0
	for expr, info := range pkg.TypesInfo.Types {
		if info.Value == nil || info.Value.Kind() != constant.String {
			continue
		}
		name := constant.StringVal(info.Value)
		if info.Type != flagName && !dashed.MatchString(name) || name == "" || slices.Contains(ofOtherTools, name) {
			continue
		}
		checked++
		if info.Type != flagName {
			name = strings.TrimPrefix(name, "--")
		}
		if !slices.Contains(declared, name) {
			t.Errorf("%s: no command has a flag with the name %q", pkg.Fset.Position(expr.Pos()), name)
		}
	}
	if checked == 0 {
		t.Error("found no names of flags in the code")
	}
}
