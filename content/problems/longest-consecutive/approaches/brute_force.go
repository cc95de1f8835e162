package solution

import "slices"

func longestConsecutive(nums []int) int {
	longest := 0
	for _, num := range nums {
		length := 0
		for slices.Contains(nums, num+length) { // scans the slice
			length++
		}
		longest = max(longest, length)
	}
	return longest
}
