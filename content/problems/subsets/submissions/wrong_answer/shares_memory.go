package solution

// Wrong: lets subsets share memory, so a later one overwrites an earlier one.
func subsets(nums []int) [][]int {
	all := [][]int{{}}
	for _, num := range nums {
		for _, subset := range all {
			all = append(all, append(subset, num))
		}
	}
	return all
}
