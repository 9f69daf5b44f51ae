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
func (inv *invocation) matrix(ctx context.Context) error {
	if inv.isSet("ado") && !inv.isSet("format") {
		return inv.printCells(ctx, "ado")
	}
	return inv.printCells(ctx, inv.flagValue("format"))
}

// slugs runs `tailor slugs`, which prints the slug of each selected output on its own line.
func (inv *invocation) slugs(ctx context.Context) error { return inv.printCells(ctx, "slugs") }

// printCells prints the selected cells in format, a value of `tailor matrix --format`: as jobs for a CI system, JSON,
// CSV, slugs or a table.
func (inv *invocation) printCells(ctx context.Context, format string) error {
	inv.checkExclusive("shards", "shard")
	limit := jobLimits[format]
	o := engine.JobOptions{Limit: limit, Shards: inv.parseShards(format), Digests: limit > 0 || format == "json"}
	list, ok := callEngine(ctx, inv, engine.Jobs, o)
	if !ok {
		return nil
	}
	switch format {
	case "github":
		return jobs.GitHub(inv.out, list)
	case "gitlab":
		return jobs.GitLab(inv.out, list)
	case "ado":
		return jobs.Azure(inv.out, list, inv.flagValue("ado"))
	case "json":
		return jobs.JSON(inv.out, list)
	case "csv":
		return jobs.CSV(inv.out, list)
	case "slugs":
		for _, j := range list {
			fmt.Fprintln(inv.out, j.Slug)
		}
		return nil
	}
	t := diag.Table{{"SLUG", "IMAGE", "ARCH", "FORMAT", "AXES"}}
	for _, j := range list {
		t.Add(j.Slug, j.Image, j.Arch, j.Format, cmp.Or(strings.ReplaceAll(j.Axes.String(), ", ", ","), "-"))
	}
	inv.printText(t.String())
	return nil
}

// parseShards validates `--shards` and `--ado` against format, and returns the number of shards, or 0 without
// `--shards`.
func (inv *invocation) parseShards(format string) int {
	limit := jobLimits[format]
	variable := inv.flagArg("ado")
	shards := inv.flagArg("shards")
	isName, _ := regexp.MatchString(`^[A-Za-z_][A-Za-z0-9_]*$`, variable.Value)
	switch {
	case variable.Value == "":
	case format != "ado":
		inv.usageError(variable.Span, "`--ado` cannot be combined with `--format "+format+"`", "remove one of the two")
	case !isName:
		inv.usageError(variable.Span, "`"+variable.Value+"` is not a valid variable name",
			"write letters, digits and `_`, such as `--ado cells`")
	}
	n, err := strconv.ParseUint(shards.Value, 10, 31)
	switch {
	case shards.Value == "":
	case limit == 0:
		inv.usageError(shards.Span, "`--shards` needs a format for a CI system",
			"add `--format github`, `ado` or `gitlab`; to select one of N shards, use `--shard K/N`")
	case err != nil || n == 0:
		inv.usageError(shards.Span, "`--shards` cannot be `"+shards.Value+"`", "write a number, such as `--shards 8`")
	case format == "ado":
		return min(int(n), limit)
	case int(n) > limit:
		inv.usageError(shards.Span, "a matrix cannot have "+shards.Value+" jobs",
			"write `--shards "+strconv.Itoa(limit)+"` or less")
	}
	return int(n)
}
