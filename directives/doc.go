// Package directives merges the documents of one cell into one tree.
//
// A cell has layers: the image definition first, then the fragments that apply. What a layer says about a path is its
// contribution to that path. [Merger.Merge] merges all contributions to a path at once:
//
//  1. `$set`, `$replace` and `$unset` remove the contributions before them (survivors.go). Values marked `$force` are
//     kept, even inside a map. Conflicts between the removed values are still reported.
//  2. Only the highest priority takes part: `$force`, then plain values, then `$default` (merge.go, dropOutranked).
//     Maps always take part, because they may have other keys.
//  3. What is left must have one shape, or it is a conflict (conflict.go).
//  4. Scalars must be equal. Lists are edited by one contribution after the other (lists.go). Maps are merged key by
//     key, by the same four rules.
//
// For example, with the layers
//
//	config: { os: { hostname: gateway, packages: [vim] } }        # base
//	config: { os: { packages: [frr] } }                           # edition=pro
//	config: { os: { hostname: { $set: gw-pro } } }                # arch=arm64
//
// `config.os.packages` has the contributions `[vim]` and `[frr]`, which give `[vim, frr]`. `config.os.hostname` has
// `gateway` and `{ $set: gw-pro }`, which give `gw-pro`.
//
// The value of a path depends only on its contributions. So each path caches its recent results (pathstate.go), and
// thousands of cells share most of the work.
//
// A merged value keeps its source location, but no history. [Merger.History] merges the first layer, the first two and
// so on, and returns what each of them changed.
//
// A document goes through these functions:
//
//	Includer.Include   replaces `$include`, `$text` and `$use` by the content of files
//	Check              reports wrong directives
//	Merger.Merge       merges the layers of a cell
//	Names.Fill         fills in `${name}`
//
// [Table] lists the directives. docs/reference/directives.md describes them.
package directives
