package solution

func canJump(nums []int) bool {
	last := len(nums) - 1

	// Whether you can get from index i to the last index.
	var reachesEnd func(i int) bool
	reachesEnd = func(i int) bool {
		if i == last {
			return true
		}
		for j := i + 1; j <= min(i+nums[i], last); j++ {
			if reachesEnd(j) {
				return true
			}
		}
		return false
	}

	return reachesEnd(0)
}
