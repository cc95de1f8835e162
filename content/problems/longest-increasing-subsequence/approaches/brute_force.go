package solution

import "math"

// Tries every subsequence.
func lengthOfLIS(nums []int) int {
	var longest func(i, last int) int
	longest = func(i, last int) int {
		if i == len(nums) {
			return 0
		}
		without := longest(i+1, last)
		if nums[i] <= last {
			return without
		}
		return max(without, 1+longest(i+1, nums[i]))
	}

	return longest(0, math.MinInt)
}
