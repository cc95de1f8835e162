package solution

import "slices"

// Stores the combinations for each sum, one candidate after the other.
func combinationSum(candidates []int, target int) [][]int {
	bySum := make([][][]int, target+1)
	bySum[0] = [][]int{{}}
	for _, candidate := range candidates {
		for sum := candidate; sum <= target; sum++ {
			for _, smaller := range bySum[sum-candidate] {
				combination := append(slices.Clone(smaller), candidate)
				bySum[sum] = append(bySum[sum], combination)
			}
		}
	}
	return bySum[target]
}
