package configschema

import (
	"encoding/json"
	"math/big"
	"strconv"
	"strings"

	"tailor/internal/yamltree"
)

// jsonValue converts n to the maps, slices and scalars that the library validates. Scalars that JSON lacks, such as
// dates and `.inf`, become strings.
func jsonValue(n *yamltree.Node) any {
	switch {
	case n.Kind == yamltree.Map:
		out := make(map[string]any, len(n.Entries))
		for _, e := range n.Entries {
			out[e.Key.Name] = jsonValue(e.Value)
		}
		return out
	case n.Kind == yamltree.List:
		out := make([]any, len(n.Items))
		for i, item := range n.Items {
			out[i] = jsonValue(item)
		}
		return out
	case n.Type == yamltree.Null:
		return nil
	case n.Type == yamltree.Bool:
		return strings.EqualFold(n.Value, "true")
	case n.Type == yamltree.Int, n.Type == yamltree.Float:
		digits := strings.ReplaceAll(n.Value, "_", "")
		if i, ok := new(big.Int).SetString(digits, 0); ok {
			return json.Number(i.String())
		}
		if f, err := strconv.ParseFloat(digits, 64); err == nil {
			return f
		}
	}
	return n.Value
}
