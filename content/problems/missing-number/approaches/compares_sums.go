package solution

func missingNumber(nums []int) int {
	n := len(nums)
	missing := n * (n + 1) / 2
	for _, num := range nums {
		missing -= num
	}
	return missing
}
