package jobs

import (
	"fmt"
	"slices"
	"strings"

	"tailor/matrix"
	"tailor/render"
)

// Split shares the jobs of [Cells] among n > 0 jobs of one architecture each. There is no empty job, and at least one
// for each architecture. selects gets all cells of an architecture and returns the arguments that select exactly these,
// quoted for a shell. If it has none, each job lists its slugs.
func Split(cells []Job, workspace string, n int, selects func([]Job) (args string, ok bool)) []Job {
	var groups [][]Job
	for _, arch := range matrix.Arches {
		if group := slices.DeleteFunc(slices.Clone(cells), func(j Job) bool { return j.Arch != arch }); len(group) > 0 {
			groups = append(groups, group)
		}
	}
	list := []Job{}
	for i, share := range shares(groups, min(n, len(cells))) {
		selection, ok := selects(groups[i])
		parts := shards(groups[i], workspace, selection, share)
		if !ok {
			listSlugs(parts, groups[i], workspace)
		}
		list = append(list, parts...)
	}
	return numbered(list)
}

// shares returns how many of n jobs each group gets, so that the largest job is small.
func shares(groups [][]Job, n int) []int {
	out := slices.Repeat([]int{1}, len(groups))
	for range n - len(groups) {
		busiest := 0
		for i := range groups {
			if len(groups[i])*out[busiest] > len(groups[busiest])*out[i] {
				busiest = i
			}
		}
		out[busiest]++
	}
	return out
}

// listSlugs replaces the arguments of the shards of some cells with their slugs.
func listSlugs(parts, cells []Job, workspace string) {
	for i, part := range parts {
		words := append(make([]string, 0, 1+2*part.Cells), workspace)
		listed := map[string]bool{}
		for _, cell := range cells[:part.Cells] {
			for _, slug := range append(slices.Clip(cell.Parents), cell.Slug) {
				if !listed[slug] {
					words = append(words, "--cell", slug)
					listed[slug] = true
				}
			}
		}
		parts[i].Args = strings.TrimSpace(strings.Join(words, " "))
		cells = cells[part.Cells:]
	}
}

// Shards returns a job for each of n > 0 shards of a plan, see [render.Plan.Shard], without empty ones. The plan must
// have no errors. selection has the arguments that the plan was made with, quoted for a shell.
//
// Deprecated: Use [Split]. A shard may have both architectures, and no machine builds both.
func Shards(plan *render.Plan, workspace, selection string, n int) []Job {
	cells := Cells(plan, workspace)
	return numbered(shards(cells, workspace, selection, min(n, len(cells))))
}

func shards(cells []Job, workspace, selection string, n int) []Job {
	list := make([]Job, n)
	for i := range list {
		from, to := render.ShardOf(len(cells), i+1, n)
		list[i] = common(cells[from:to])
		list[i].Args = strings.TrimSpace(fmt.Sprintf("%s --shard %d/%d %s", workspace, i+1, n, selection))
	}
	return list
}

func numbered(list []Job) []Job {
	for i := range list {
		list[i].Name = fmt.Sprintf("shard-%d-of-%d", i+1, len(list))
	}
	return list
}

// Spread returns the number of jobs for some cells if at most limit > 0 jobs are possible: one for each cell, or else
// as few as keep the largest job small.
func Spread(cells, limit int) int {
	if cells <= limit {
		return cells
	}
	each := (cells + limit - 1) / limit
	return (cells + each - 1) / each
}

// shared returns the fields that the cells of a job may share.
func (j *Job) shared() []*string {
	return []*string{&j.Slug, &j.Image, &j.Arch, &j.Format, &j.Operation, &j.BaseImage}
}

// common returns one job for the cells of several, with the values that they share.
func common(list []Job) Job {
	job := list[0]
	job.Cells = len(list)
	job.Parents = nil
	for at, other := range list[1:] {
		theirs := other.shared()
		for i, field := range job.shared() {
			if *field != *theirs[i] {
				*field = ""
			}
		}
		if other.Image != list[at].Image {
			job.axes = slices.Concat(job.axes, other.axes)
		}
		isOwn := func(p matrix.Pair) bool { return !slices.Contains(other.Axes, p) }
		job.Axes = slices.DeleteFunc(slices.Clone(job.Axes), isOwn)
	}
	return job
}
