// Package render turns a workspace into Image Customizer configs.
//
// A workspace has images, and an image has cells. A cell has layers (`image.yaml` and the fragments that apply, in
// order) and outputs. A [Plan] has the selected cells: `tailor explain` prints it, and `tailor render` renders it.
//
//	ws, err := render.Open(place, &report)
//	plan := ws.Plan(render.Selection{})
//	for _, r := range plan.Render() {
//		fmt.Println(r.Output.Slug, len(r.Text()))
//	}
//
// Errors and warnings go to a [Report], and the functions go on after an error to find more. Check the report before
// you write anything. docs/reference describes the files that this package reads.
//
// The names of the files say which step they belong to:
//
//	workspace*  finding and reading files
//	settings_*  decoding tailor.yaml and image.yaml
//	select*     resolving command-line arguments to cells
//	plan*       layers, cells, and the merge of their configs
//	hooks_*     extra APIs for particular commands, such as lint and absorb
//
// Most programs should start with package engine, which puts the steps of each command together.
package render
