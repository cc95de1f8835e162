package solution

import "slices"

func longestConsecutive(nums []int) int {
	sorted := slices.Clone(nums)
	slices.Sort(sorted)
	longest, length := 0, 0
	for i, num := range sorted {
		if i > 0 && num == sorted[i-1] {
			continue
		}
		if i > 0 && num-1 == sorted[i-1] {
			length++
		} else {
			length = 1
		}
		longest = max(longest, length)
	}
	return longest
}
