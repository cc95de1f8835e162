package solution

func canJump(nums []int) bool {
	last := len(nums) - 1
	cache := map[int]bool{}

	// Whether you can get from index i to the last index.
	var reachesEnd func(i int) bool
	reachesEnd = func(i int) bool {
		if i == last {
			return true
		}
		if reaches, ok := cache[i]; ok {
			return reaches
		}
		reaches := false
		for j := i + 1; j <= min(i+nums[i], last); j++ {
			if reachesEnd(j) {
				reaches = true
				break
			}
		}
		cache[i] = reaches
		return reaches
	}

	return reachesEnd(0)
}
