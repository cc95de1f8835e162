package solution

// Wrong: never checks for cycles, so it returns an alphabet even when the words contradict each
// other.
func alienOrder(words []string) string {
	later := map[byte][]byte{}
	for i := 1; i < len(words); i++ {
		previous, word := words[i-1], words[i]
		at := 0
		for at < len(previous) && at < len(word) && previous[at] == word[at] {
			at++
		}
		if at < len(previous) && at < len(word) {
			later[previous[at]] = append(later[previous[at]], word[at])
		} else if len(previous) > len(word) {
			return ""
		}
	}
	visited := map[byte]bool{}
	order := ""
	var visit func(letter byte)
	visit = func(letter byte) {
		if visited[letter] {
			return
		}
		visited[letter] = true
		for _, next := range later[letter] {
			visit(next)
		}
		order = string(letter) + order
	}
	for _, word := range words {
		for i := range word {
			visit(word[i])
		}
	}
	return order
}
