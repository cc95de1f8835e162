package solution

func fillBits(pattern string) []string {
	found := []string{}
	var path []byte
	var explore func(i int)
	explore = func(i int) {
		if i == len(pattern) {
			found = append(found, string(path))
			return
		}
		options := pattern[i : i+1]
		if options == "?" {
			options = "01"
		}
		for _, bit := range []byte(options) {
			path = append(path, bit)
			explore(i + 1)
			path = path[:i]
		}
	}
	explore(0)
	return found
}
