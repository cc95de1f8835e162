package solution

import "slices"

func threeSum(nums []int) [][]int {
	triples := map[[3]int]bool{}
	for i, first := range nums {
		between := map[int]bool{} // the numbers between the two of the pair
		for _, second := range nums[i+1:] {
			missing := -first - second
			if between[missing] {
				triple := [3]int{first, second, missing}
				slices.Sort(triple[:])
				triples[triple] = true
			}
			between[second] = true
		}
	}
	result := [][]int{}
	for triple := range triples {
		result = append(result, triple[:])
	}
	return result
}
