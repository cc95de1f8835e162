package solution

import (
	"sort"
	"strings"
)

// Wrong: always jumps to a character's first occurrence in `last`, without telling its copies
// apart.
func restore(last string) string {
	first := []byte(last)
	sort.Slice(first, func(i, j int) bool { return first[i] < first[j] })
	var text []byte
	row := strings.IndexByte(last, '$')
	for i := 0; i < len(last)-1; i++ {
		text = append(text, first[row])
		row = strings.IndexByte(last, first[row])
	}
	return string(text)
}
