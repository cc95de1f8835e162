package solution

func colorTiles(tiles string) []string {
	found := []string{}
	var path []byte
	var explore func(i int)
	explore = func(i int) {
		if i == len(tiles) {
			found = append(found, string(path))
			return
		}
		options := tiles[i : i+1]
		if options == "?" {
			options = "rgb"
		}
		for _, color := range []byte(options) {
			if i > 0 && path[i-1] == color {
				continue
			}
			path = append(path, color)
			explore(i + 1)
			path = path[:i]
		}
	}
	explore(0)
	return found
}
