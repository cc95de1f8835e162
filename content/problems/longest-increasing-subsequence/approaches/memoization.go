package solution

func lengthOfLIS(nums []int) int {
	cache := make([]int, len(nums)) // 0 means unknown, because every length is at least 1

	// The length of the longest increasing subsequence that ends at index i.
	var length func(i int) int
	length = func(i int) int {
		if cache[i] != 0 {
			return cache[i]
		}
		before := 0
		for j := range i {
			if nums[j] < nums[i] {
				before = max(before, length(j))
			}
		}
		cache[i] = 1 + before
		return cache[i]
	}

	longest := 0
	for i := range nums {
		longest = max(longest, length(i))
	}
	return longest
}
