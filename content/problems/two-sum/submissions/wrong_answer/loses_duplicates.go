package solution

// Wrong: misses a pair of two equal values.
func twoSum(nums []int, target int) []int {
	lineOf := map[int]int{}
	for line, amount := range nums {
		lineOf[amount] = line
	}
	for amount, line := range lineOf {
		if partner, ok := lineOf[target-amount]; ok && partner != line {
			return []int{line, partner}
		}
	}
	return []int{}
}
