package solution

import "slices"

func lengthOfLIS(nums []int) int {
	// length[i]: the longest increasing subsequence that ends at index i
	length := make([]int, len(nums))
	for i := range nums {
		before := 0
		for j := range i {
			if nums[j] < nums[i] {
				before = max(before, length[j])
			}
		}
		length[i] = 1 + before
	}
	return slices.Max(length)
}
