package solution

import "sort"

// Wrong: forgets each added value after the call.
type KthLargest struct {
	k      int
	values []int
}

func NewKthLargest(k int, nums []int) *KthLargest {
	return &KthLargest{k, nums}
}

func (s *KthLargest) Add(val int) int {
	values := append([]int{val}, s.values...)
	sort.Ints(values)
	return values[len(values)-s.k]
}
