package solution

import "slices"

func search(nums []int, target int) int {
	n := len(nums)
	low, high := 0, n
	for low < high {
		mid := low + (high-low)/2
		if nums[mid] > nums[n-1] {
			low = mid + 1
		} else {
			high = mid
		}
	}
	boundary := low // the index of the minimum

	start, end := boundary, n
	if n > 0 && target > nums[n-1] {
		start, end = 0, boundary
	}
	if i, found := slices.BinarySearch(nums[start:end], target); found {
		return start + i
	}
	return -1
}
