package solution

import "sort"

// Wrong: assumes the placeholder zeros sort to the front of `nums1`, so it overwrites negative
// values.
func merge(first []int, count int, second []int) {
	sort.Ints(first)
	copy(first, second)
	sort.Ints(first)
}
