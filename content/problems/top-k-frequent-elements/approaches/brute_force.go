package solution

func topKFrequent(nums []int, k int) []int {
	counts := map[int]int{}
	for _, num := range nums {
		if _, ok := counts[num]; !ok {
			counts[num] = occurrences(nums, num) // a full scan for each value
		}
	}
	top := make([]int, 0, k)
	for range k {
		best, bestCount := 0, 0
		for num, count := range counts {
			if count > bestCount {
				best, bestCount = num, count
			}
		}
		top = append(top, best)
		delete(counts, best)
	}
	return top
}

func occurrences(nums []int, value int) int {
	count := 0
	for _, num := range nums {
		if num == value {
			count++
		}
	}
	return count
}
