package solution

import (
	"regexp"
	"strconv"
	"strings"
)

var part = regexp.MustCompile(`(\d+)\[([a-z0-9\[]*)\]`)

// Wrong: ends a repeat at the first closing bracket, even if that bracket belongs to a nested
// repeat.
func decodeString(s string) string {
	expanded := part.ReplaceAllStringFunc(s, func(found string) string {
		groups := part.FindStringSubmatch(found)
		times, _ := strconv.Atoi(groups[1])
		if times*len(groups[2]) > 200_000 {
			return ""
		}
		return strings.Repeat(groups[2], times)
	})
	return strings.Map(func(c rune) rune {
		if c < 'a' {
			return -1
		}
		return c
	}, expanded)
}
