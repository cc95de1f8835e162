package solution

func canJump(nums []int) bool {
	last := len(nums) - 1
	reachesEnd := make([]bool, len(nums)) // whether you can get from each index to the last one
	reachesEnd[last] = true
	for i := last - 1; i >= 0; i-- {
		for j := i + 1; j <= min(i+nums[i], last); j++ {
			if reachesEnd[j] {
				reachesEnd[i] = true
				break
			}
		}
	}
	return reachesEnd[0]
}
