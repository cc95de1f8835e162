package solution

// Wrong: never mixes packs of different sizes.
func canFill(packs []int, order int) bool {
	for _, size := range packs {
		if order%size == 0 {
			return true
		}
	}
	return false
}
