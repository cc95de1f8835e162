package solution

// Wrong: stores combinations without copying them, so later choices overwrite them.
func combinationSum(candidates []int, target int) [][]int {
	combinations := [][]int{}
	chosen := make([]int, 0, target)
	var extend func(start, left int)
	extend = func(start, left int) {
		if left == 0 {
			combinations = append(combinations, chosen)
			return
		}
		for i := start; i < len(candidates); i++ {
			if candidates[i] <= left {
				chosen = append(chosen, candidates[i])
				extend(i, left-candidates[i])
				chosen = chosen[:len(chosen)-1]
			}
		}
	}
	extend(0, target)
	return combinations
}
