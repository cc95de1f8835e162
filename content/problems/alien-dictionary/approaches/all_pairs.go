package solution

func alienOrder(words []string) string {
	before := map[byte]map[byte]bool{} // the letters that come before each letter
	for _, word := range words {
		for _, letter := range []byte(word) {
			if before[letter] == nil {
				before[letter] = map[byte]bool{}
			}
		}
	}
	for i, earlier := range words {
		for _, later := range words[i+1:] {
			shorter := min(len(earlier), len(later))
			at := 0
			for at < shorter && earlier[at] == later[at] {
				at++
			}
			if at < shorter {
				before[later[at]][earlier[at]] = true
			} else if len(earlier) > len(later) {
				return "" // the shorter word has to come first
			}
		}
	}

	var order []byte
	for len(before) > 0 {
		var available []byte
		for letter, letters := range before {
			if len(letters) == 0 {
				available = append(available, letter)
			}
		}
		if len(available) == 0 {
			return "" // the remaining letters form a cycle
		}
		order = append(order, available...)
		for _, letter := range available {
			delete(before, letter)
			for _, letters := range before {
				delete(letters, letter)
			}
		}
	}
	return string(order)
}
