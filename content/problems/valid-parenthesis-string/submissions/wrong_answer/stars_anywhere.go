package solution

// Wrong: lets a `*` close a `(` that comes after it.
func checkValidString(s string) bool {
	open, stars := 0, 0
	for _, character := range s {
		switch {
		case character == '(':
			open++
		case character == '*':
			stars++
		case open > 0:
			open--
		case stars > 0:
			stars--
		default:
			return false
		}
	}
	return open <= stars
}
