// Package jobs turns a plan into the job matrix of a CI system.
//
// A [Job] has the arguments that select its cells, and the values that all of them share. [Cells] makes a job for each
// output of each cell, and [Split] fewer jobs with several cells each. Workflows can use both in the same way.
// [GitHub], [Azure] and [GitLab] print jobs in the format of each system.
//
//	err := jobs.GitHub(os.Stdout, jobs.Cells(plan, ""))
//
// docs/reference/matrix.md describes the job matrices.
package jobs

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"tailor/matrix"
	"tailor/render"
)

// Job is a job of a matrix. Fields that differ between its cells are empty.
type Job struct {
	// Name is a slug, or a name such as `shard-2-of-8`. It can be a file name.
	Name string `json:"name"`
	// Args are the arguments for tailor that select the cells of the job, quoted for a shell.
	Args string `json:"args"`
	// Cells is the number of slugs.
	Cells     int         `json:"cells"`
	Slug      string      `json:"slug"`
	Image     string      `json:"image"`
	Axes      matrix.Cell `json:"axes"`
	Arch      string      `json:"arch"`
	Format    string      `json:"format"`
	Operation string      `json:"operation"`
	BaseImage string      `json:"baseImage"`
	// Digest is the digest of the config, if the caller sets it.
	Digest string `json:"digest"`
	// File is the path of the config in the output directory, if the caller sets it.
	File string `json:"-"`

	// Parents are the slugs that the job of one cell builds first, because its image is made from theirs.
	Parents []string `json:"parents,omitempty"`

	axes []string // of all its cells
}

// Need gives the job of one cell its parents, so that it works in a fresh checkout.
func (j *Job) Need(parents []string) {
	j.Parents = parents
	for _, slug := range parents {
		j.Args += " --cell " + slug
	}
}

// Cells returns a job for each output of each cell, in order and without digests. The plan must have no errors.
// workspace has the arguments that name the workspace, quoted for a shell. It is "" for the current directory.
func Cells(plan *render.Plan, workspace string) []Job {
	list := []Job{}
	for _, c := range plan.Cells {
		for _, o := range c.Outputs {
			list = append(list, Job{
				Name: o.Slug, Args: strings.TrimSpace(workspace + " --cell " + o.Slug), Cells: 1,
				Slug: o.Slug, Image: c.Image.Name, Axes: c.Values, Arch: c.Arch, Format: o.Format,
				Operation: c.Image.Operation, BaseImage: c.BaseImage, axes: c.Image.Matrix.AxisNames(),
			})
		}
	}
	return list
}

// withArch returns the job with `arch` among its axes, also if its image has no such axis.
func (j Job) withArch() Job {
	if _, ok := j.Axes.Value(matrix.ArchAxis); !ok {
		j.Axes = append(slices.Clip(j.Axes), matrix.Pair{Axis: matrix.ArchAxis, Value: j.Arch})
		j.axes = append(slices.Clip(j.axes), matrix.ArchAxis)
	}
	return j
}

// The most jobs that a matrix may have.
const (
	GitHubLimit = 256
	GitLabLimit = 200
	AzureLimit  = 255 // a stage has 256, and one of them makes the matrix
)

// GitHub writes jobs as the `include` list of a matrix for GitHub Actions, on one line.
func GitHub(w io.Writer, list []Job) error {
	return printLine(w, "", map[string][]Job{"include": list})
}

// Azure writes jobs as a matrix for Azure Pipelines, on one line: an object with an object of texts for each job. Axes
// become variables such as `axis_edition`. Every job has all of them, because Azure Pipelines does not replace unset
// variables; those without a value are empty. With a variable, the line is a command that sets it as an output.
func Azure(w io.Writer, list []Job, variable string) error {
	names := make([]string, len(list))
	list = slices.Clone(list)
	for i, job := range list {
		names[i] = job.Name
		list[i] = job.withArch()
	}
	axes := variables(list)
	all := make(object, len(list))
	for i, key := range uniqueKeys(names) {
		j := list[i]
		all[i] = member{key, append(object{
			{"name", j.Name}, {"args", j.Args}, {"cells", strconv.Itoa(j.Cells)}, {"slug", j.Slug}, {"image", j.Image},
			{"arch", j.Arch}, {"format", j.Format}, {"operation", j.Operation}, {"baseImage", j.BaseImage}, {"digest", j.Digest},
		}, axes(j)...)}
	}
	if variable != "" {
		variable = "##vso[task.setvariable variable=" + variable + ";isOutput=true]"
	}
	return printLine(w, variable, all)
}

// printLine writes a text and a value as JSON on one line. It escapes `%`, which has a meaning in Azure Pipelines.
func printLine(w io.Writer, before string, v any) error {
	text, err := json.Marshal(v)
	if err == nil {
		_, err = fmt.Fprintf(w, "%s%s\n", before, bytes.ReplaceAll(text, []byte("%"), []byte(`\u0025`)))
	}
	return err
}

// object is a JSON object that keeps the order of its members.
type object []member

type member struct {
	name  string
	value any
}

// MarshalJSON writes the members in order.
func (o object) MarshalJSON() ([]byte, error) {
	var b bytes.Buffer
	for i, m := range o {
		value, err := json.Marshal(m.value)
		if err != nil {
			return nil, err
		}
		if i > 0 {
			b.WriteByte(',')
		}
		fmt.Fprintf(&b, "%q:%s", m.name, value) // names are letters, digits and `_`
	}
	return []byte("{" + b.String() + "}"), nil
}

// variables returns a function that returns the variables for the axes of a job. Axes that only other jobs have are
// empty.
func variables(list []Job) func(Job) object {
	var names, texts []string
	for _, job := range list {
		for _, name := range job.axes {
			if !slices.Contains(names, name) {
				names = append(names, name)
				texts = append(texts, "axis_"+name)
			}
		}
	}
	keys := uniqueKeys(texts)
	return func(j Job) object {
		o := make(object, len(names))
		for i, name := range names {
			value, _ := j.Axes.Value(name)
			o[i] = member{keys[i], value}
		}
		return o
	}
}

// maxKey is the longest name of a job in Azure Pipelines.
const maxKey = 100

// uniqueKeys turns each text into a name of ASCII letters, digits and `_`, which starts with a letter and has at most
// maxKey characters. Different texts get names that differ in more than case. If necessary, a name ends with a hash of
// its text.
func uniqueKeys(texts []string) []string {
	notInKey := regexp.MustCompile(`[^A-Za-z0-9]`)
	keys := make([]string, len(texts))
	same := map[string]int{}
	for i, text := range texts {
		key := notInKey.ReplaceAllString(text, "_")
		if strings.Trim(key[:min(1, len(key))], "0123456789_") == "" {
			key = "x" + key
		}
		keys[i] = key
		same[strings.ToLower(key)]++
	}
	for i, text := range texts {
		digits := 0 // of the hash
		if len(keys[i]) > maxKey {
			digits = 16
		} else if same[strings.ToLower(keys[i])] > 1 {
			digits = 6
		}
		if digits > 0 {
			hash := fmt.Sprintf("_%x", sha256.Sum256([]byte(text)))
			keys[i] = keys[i][:min(len(keys[i]), maxKey-digits-1)] + hash[:digits+1]
		}
	}
	return keys
}
