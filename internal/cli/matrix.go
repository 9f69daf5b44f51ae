package cli

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/render/engine"
	"tailor/render/jobs"
)

// jobLimits maps each format that produces CI jobs to the maximum number of jobs that its CI system allows.
var jobLimits = map[string]int{"github": jobs.GitHubLimit, "gitlab": jobs.GitLabLimit, "ado": jobs.AzureLimit}

// matrix runs `tailor matrix`. Without `--format`, the flag `--ado` implies `--format ado`.
func (s *run) matrix(ctx context.Context) error {
	if s.parsed.IsSet("ado") && !s.parsed.IsSet("format") {
		return s.printCells(ctx, "ado")
	}
	return s.printCells(ctx, s.flagValue("format"))
}

// slugs runs `tailor slugs`, which prints the slug of each selected output on its own line.
func (s *run) slugs(ctx context.Context) error { return s.printCells(ctx, "slugs") }

// printCells prints the selected cells in format, a value of `tailor matrix --format`: as jobs for a CI system, JSON,
// CSV, slugs or a table.
func (s *run) printCells(ctx context.Context, format string) error {
	s.checkExclusive("shards", "shard")
	limit := jobLimits[format]
	o := engine.JobOptions{Limit: limit, Shards: s.parseShards(format), Digests: limit > 0 || format == "json"}
	list, ok := callEngine(ctx, s, engine.Jobs, o)
	if !ok {
		return nil
	}
	switch format {
	case "github":
		return jobs.GitHub(s.out, list)
	case "gitlab":
		return jobs.GitLab(s.out, list)
	case "ado":
		return jobs.Azure(s.out, list, s.flagValue("ado"))
	case "json":
		return jobs.JSON(s.out, list)
	case "csv":
		return jobs.CSV(s.out, list)
	case "slugs":
		for _, j := range list {
			fmt.Fprintln(s.out, j.Slug)
		}
		return nil
	}
	t := diag.Table{{"SLUG", "IMAGE", "ARCH", "FORMAT", "AXES"}}
	for _, j := range list {
		t.Add(j.Slug, j.Image, j.Arch, j.Format, cmp.Or(strings.ReplaceAll(j.Axes.String(), ", ", ","), "-"))
	}
	s.printText(t.String())
	return nil
}

// parseShards validates `--shards` and `--ado` against format, and returns the number of shards, or 0 without
// `--shards`.
func (s *run) parseShards(format string) int {
	limit := jobLimits[format]
	variable := s.flagArg("ado")
	shards := s.flagArg("shards")
	isName, _ := regexp.MatchString(`^[A-Za-z_][A-Za-z0-9_]*$`, variable.Value)
	switch {
	case variable.Value == "":
	case format != "ado":
		s.usageError(variable.Span, "`--ado` cannot be combined with `--format "+format+"`", "remove one of the two")
	case !isName:
		s.usageError(variable.Span, "`"+variable.Value+"` is not a valid variable name",
			"write letters, digits and `_`, such as `--ado cells`")
	}
	n, err := strconv.ParseUint(shards.Value, 10, 31)
	switch {
	case shards.Value == "":
	case limit == 0:
		s.usageError(shards.Span, "`--shards` needs a format for a CI system",
			"add `--format github`, `ado` or `gitlab`; to select one of N shards, use `--shard K/N`")
	case err != nil || n == 0:
		s.usageError(shards.Span, "`--shards` cannot be `"+shards.Value+"`", "write a number, such as `--shards 8`")
	case format == "ado":
		return min(int(n), limit)
	case int(n) > limit:
		s.usageError(shards.Span, "a matrix cannot have "+shards.Value+" jobs",
			"write `--shards "+strconv.Itoa(limit)+"` or less")
	}
	return int(n)
}
