package solution

import "strings"

// Ends each string with a semicolon, and escapes those inside.
func encode(strs []string) string {
	escaper := strings.NewReplacer(`\`, `\\`, `;`, `\;`)
	var text strings.Builder
	for _, each := range strs {
		text.WriteString(escaper.Replace(each))
		text.WriteByte(';')
	}
	return text.String()
}

func decode(s string) []string {
	strs := []string{}
	var current strings.Builder
	for i := 0; i < len(s); i++ {
		switch s[i] {
		case '\\':
			i++
			current.WriteByte(s[i])
		case ';':
			strs = append(strs, current.String())
			current.Reset()
		default:
			current.WriteByte(s[i])
		}
	}
	return strs
}
