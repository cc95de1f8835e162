package solution

func rob(nums []int) int64 {
	cache := map[int]int64{}

	// best returns the best total for the first i houses.
	var best func(i int) int64
	best = func(i int) int64 {
		if i <= 0 {
			return 0
		}
		if total, ok := cache[i]; ok {
			return total
		}
		cache[i] = max(best(i-1), best(i-2)+int64(nums[i-1]))
		return cache[i]
	}
	return best(len(nums))
}
