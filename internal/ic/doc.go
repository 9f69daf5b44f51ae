// Package ic holds what tailor knows of Image Customizer: the keys of its configs, the paths that it reads and writes,
// its operations, formats, flags and previews. The tables describe the version that .ci/ic/go.mod names. The table of
// keys is generated from the source of that program, and the long tests compare the others with it.
//
// The merge uses nothing of this package.
package ic
