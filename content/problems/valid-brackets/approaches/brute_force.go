package solution

import (
	"regexp"
	"strings"
)

var notBracket = regexp.MustCompile(`[^()\[\]{}]`)

func isValid(s string) bool {
	rest := notBracket.ReplaceAllString(s, "")
	pairs := strings.NewReplacer("()", "", "[]", "", "{}", "")
	for {
		shorter := pairs.Replace(rest)
		if shorter == rest {
			return rest == ""
		}
		rest = shorter
	}
}
