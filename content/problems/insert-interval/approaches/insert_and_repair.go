package solution

import "slices"

func insert(intervals [][]int, newInterval []int) [][]int {
	at, _ := slices.BinarySearchFunc(intervals, newInterval, slices.Compare)
	result := slices.Insert(slices.Clone(intervals), at, newInterval)
	i := 1
	for i < len(result) {
		if result[i][0] <= result[i-1][1] {
			result[i-1][1] = max(result[i-1][1], result[i][1])
			result = slices.Delete(result, i, i+1)
			i = 1 // start over
		} else {
			i++
		}
	}
	return result
}
