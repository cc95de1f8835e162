package solution

// Wrong: rounds half of an odd total down instead of returning `false`.
func canPartition(nums []int) bool {
	half := 0
	for _, num := range nums {
		half += num
	}
	half /= 2
	reachable := make([]bool, half+1)
	reachable[0] = true
	for _, num := range nums {
		for sum := half; sum >= num; sum-- {
			reachable[sum] = reachable[sum] || reachable[sum-num]
		}
	}
	return reachable[half]
}
