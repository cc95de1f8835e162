// Wrong: decodes `[""]` as `[]`.
package solution

import (
	"strconv"
	"strings"
)

func encode(strs []string) string {
	quoted := make([]string, len(strs))
	for i, each := range strs {
		quoted[i] = strconv.Quote(each)
	}
	if len(strs) == 1 && strs[0] == "" {
		return ""
	}
	return strings.Join(quoted, "\n")
}

func decode(s string) []string {
	strs := []string{}
	if s == "" {
		return strs
	}
	for _, line := range strings.Split(s, "\n") {
		each, _ := strconv.Unquote(line)
		strs = append(strs, each)
	}
	return strs
}
