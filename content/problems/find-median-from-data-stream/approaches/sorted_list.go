package solution

import "slices"

type MedianFinder struct {
	sorted []int
}

func NewMedianFinder() *MedianFinder {
	return &MedianFinder{}
}

func (f *MedianFinder) AddNum(num int) {
	at, _ := slices.BinarySearch(f.sorted, num)
	f.sorted = slices.Insert(f.sorted, at, num)
}

func (f *MedianFinder) FindMedian() float64 {
	n := len(f.sorted)
	// If n is odd, both indices are the same.
	return float64(f.sorted[(n-1)/2]+f.sorted[n/2]) / 2
}
