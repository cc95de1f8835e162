package solution

// Wrong: never puts two equal numbers in one subset.
func subsetsWithDup(nums []int) [][]int {
	subsets := [][]int{{}}
	seen := map[int]bool{}
	for _, num := range nums {
		if seen[num] {
			continue
		}
		seen[num] = true
		for _, subset := range subsets {
			larger := append(append([]int{}, subset...), num)
			subsets = append(subsets, larger)
		}
	}
	return subsets
}
