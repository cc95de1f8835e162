package solution

func permute(nums []int) [][]int {
	var permutations [][]int
	var fill func(position int)
	fill = func(position int) {
		if position == len(nums) {
			// Copy it, because nums keeps changing.
			permutations = append(permutations, append([]int(nil), nums...))
		}
		for i := position; i < len(nums); i++ {
			nums[position], nums[i] = nums[i], nums[position]
			fill(position + 1)
			nums[position], nums[i] = nums[i], nums[position]
		}
	}
	fill(0)
	return permutations
}
