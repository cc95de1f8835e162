package solution

import "slices"

func findMin(nums []int) int {
	return slices.Min(nums)
}
