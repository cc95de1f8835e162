package solution

// Wrong: assumes the duplicate is at most x when exactly x elements are at most x.
func findDuplicate(nums []int) int {
	low, high := 1, len(nums)-1
	for low < high {
		mid := (low + high) / 2
		count := 0
		for _, num := range nums {
			if num <= mid {
				count++
			}
		}
		if count >= mid {
			high = mid
		} else {
			low = mid + 1
		}
	}
	return low
}
