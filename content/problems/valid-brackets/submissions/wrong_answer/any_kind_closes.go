package solution

import "strings"

// Wrong: lets a closing bracket match an opening bracket of any kind.
func isValid(s string) bool {
	open := 0
	for _, c := range s {
		if strings.ContainsRune("([{", c) {
			open++
		} else if strings.ContainsRune(")]}", c) {
			open--
			if open < 0 {
				return false
			}
		}
	}
	return open == 0
}
