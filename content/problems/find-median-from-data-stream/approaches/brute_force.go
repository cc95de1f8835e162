package solution

import "slices"

type MedianFinder struct {
	nums []int
}

func NewMedianFinder() *MedianFinder {
	return &MedianFinder{}
}

func (f *MedianFinder) AddNum(num int) {
	f.nums = append(f.nums, num)
}

func (f *MedianFinder) FindMedian() float64 {
	sorted := slices.Clone(f.nums)
	slices.Sort(sorted)
	middle := len(sorted) / 2
	if len(sorted)%2 == 1 {
		return float64(sorted[middle])
	}
	return float64(sorted[middle-1]+sorted[middle]) / 2
}
