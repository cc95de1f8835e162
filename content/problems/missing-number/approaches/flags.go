package solution

import "slices"

func missingNumber(nums []int) int {
	seen := make([]bool, len(nums)+1)
	for _, number := range nums {
		seen[number] = true
	}
	return slices.Index(seen, false)
}
