package solution

import (
	"fmt"
	"strings"
)

// Writes each character as a number, and a semicolon after each string.
func encode(strs []string) string {
	var text strings.Builder
	for _, each := range strs {
		for _, character := range each {
			fmt.Fprintf(&text, "%d ", character)
		}
		text.WriteByte(';')
	}
	return text.String()
}

func decode(s string) []string {
	strs := []string{}
	var current strings.Builder
	var code rune
	for _, character := range s {
		switch character {
		case ';':
			strs = append(strs, current.String())
			current.Reset()
		case ' ':
			current.WriteRune(code)
			code = 0
		default:
			code = 10*code + (character - '0')
		}
	}
	return strs
}
