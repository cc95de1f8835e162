package solution

import (
	"cmp"
	"slices"
)

func twoSum(nums []int, target int) []int {
	indices := make([]int, len(nums))
	for i := range indices {
		indices[i] = i
	}
	slices.SortFunc(indices, func(i, j int) int { return cmp.Compare(nums[i], nums[j]) })
	left, right := 0, len(nums)-1
	for left < right {
		i, j := indices[left], indices[right]
		switch total := nums[i] + nums[j]; {
		case total < target:
			left++
		case total > target:
			right--
		default:
			return []int{min(i, j), max(i, j)}
		}
	}
	return nil
}
