package solution

func lengthOfLIS(nums []int) int {
	// The length of the longest increasing subsequence that ends at index i.
	var length func(i int) int
	length = func(i int) int {
		before := 0
		for j := range i {
			if nums[j] < nums[i] {
				before = max(before, length(j))
			}
		}
		return 1 + before
	}

	longest := 0
	for i := range nums {
		longest = max(longest, length(i))
	}
	return longest
}
