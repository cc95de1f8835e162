package solution

// Wrong: overwrites the smaller and larger values with `pivot - 1` and `pivot + 1` instead of
// moving them.
func partition(nums []int, pivot int) {
	smaller, equal := 0, 0
	for _, num := range nums {
		if num < pivot {
			smaller++
		} else if num == pivot {
			equal++
		}
	}
	for i := range nums {
		switch {
		case i < smaller:
			nums[i] = pivot - 1
		case i < smaller+equal:
			nums[i] = pivot
		default:
			nums[i] = pivot + 1
		}
	}
}
