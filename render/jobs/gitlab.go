package jobs

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"tailor/internal/jsonout"
)

// GitLab writes jobs as YAML for a child pipeline of GitLab: a hidden job `.tailor` with a `parallel:matrix` that other
// jobs extend. It leaves out empty variables and those that the job does not need, because GitLab puts all values into
// the name of the job, which can have 255 characters. For the same reason, long values get a variable of their own.
// GitLab refuses an empty matrix and a pipeline without jobs, so without cells `.tailor` never runs, and another job
// says so.
func GitLab(w io.Writer, list []Job) error {
	axes := variables(list)
	entries := make([]object, len(list))
	long := make(object, 0, len(list))
	for i, j := range list {
		o := object{
			{"TAILOR_ARGS", j.Args}, {"TAILOR_SLUG", j.Slug}, {"TAILOR_IMAGE", j.Image}, {"TAILOR_ARCH", j.Arch},
			{"TAILOR_FORMAT", j.Format}, {"TAILOR_BASE_IMAGE", j.BaseImage},
		}
		for _, axis := range axes(j) {
			o = append(o, member{"TAILOR_" + strings.ToUpper(axis.name), axis.value})
		}
		entries[i] = slices.DeleteFunc(o, func(m member) bool { return m.value == "" })
		long = append(long, entries[i].shorten("_"+strconv.Itoa(i+1))...)
	}
	if len(list) == 0 {
		return jsonout.Print(w, object{
			{".tailor", object{{"rules", []object{{{"when", "never"}}}}}},
			{"no images", object{{"script", "echo no image needs a build"}, {"rules", []object{{{"when", "always"}}}}}},
		})
	}
	job := object{{"parallel", object{{"matrix", entries}}}}
	if len(long) > 0 {
		job = append(job, member{"variables", long})
	}
	return jsonout.Print(w, object{{".tailor", job}})
}

// gitLabValues is the length of the values in the name of a job that leaves 40 characters for its own name.
const gitLabValues = 215

// shorten replaces values by variables, from the first on, until they fit into the name of a job. It returns these
// variables, whose names end with a suffix.
func (o object) shorten(suffix string) (variables object) {
	length := 0
	for _, m := range o {
		length += len(fmt.Sprint(m.value)) + len(", ")
	}
	for i, m := range o {
		name := m.name + suffix
		if saved := len(fmt.Sprint(m.value)) - len("$"+name); length > gitLabValues && saved > 0 {
			variables = append(variables, member{name, m.value})
			o[i].value = "$" + name
			length -= saved
		}
	}
	return variables
}
