package solution

import "slices"

func threeSum(nums []int) [][]int {
	triples := map[[3]int]bool{}
	for i := range nums {
		for j := i + 1; j < len(nums); j++ {
			for k := j + 1; k < len(nums); k++ {
				if nums[i]+nums[j]+nums[k] == 0 {
					triple := [3]int{nums[i], nums[j], nums[k]}
					slices.Sort(triple[:])
					triples[triple] = true
				}
			}
		}
	}
	result := [][]int{}
	for triple := range triples {
		result = append(result, triple[:])
	}
	return result
}
