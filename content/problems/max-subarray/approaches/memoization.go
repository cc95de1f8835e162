package solution

func maxSubArray(nums []int) int64 {
	cache := map[int]int64{}

	// The largest sum of a subarray that ends at index i.
	var ending func(i int) int64
	ending = func(i int) int64 {
		num := int64(nums[i])
		if i == 0 {
			return num
		}
		if _, ok := cache[i]; !ok {
			cache[i] = max(num, ending(i-1)+num)
		}
		return cache[i]
	}

	best := int64(nums[0])
	for i := range nums {
		best = max(best, ending(i))
	}
	return best
}
