package solution

import "slices"

func missingNumber(nums []int) int {
	for number := range len(nums) {
		if !slices.Contains(nums, number) { // scans the array
			return number
		}
	}
	return len(nums)
}
