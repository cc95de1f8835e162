package solution

// Wrong: doesn't undo its swaps, so some permutations repeat and others are missing.
func permute(nums []int) [][]int {
	var permutations [][]int
	var fill func(position int)
	fill = func(position int) {
		if position == len(nums) {
			permutations = append(permutations, append([]int(nil), nums...))
		}
		for i := position; i < len(nums); i++ {
			nums[position], nums[i] = nums[i], nums[position]
			fill(position + 1)
		}
	}
	fill(0)
	return permutations
}
