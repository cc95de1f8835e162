package solution

func canJump(nums []int) bool {
	goal := len(nums) - 1 // the nearest index that leads to the end
	for i := len(nums) - 2; i >= 0; i-- {
		if i+nums[i] >= goal {
			goal = i
		}
	}
	return goal == 0
}
