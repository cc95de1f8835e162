package solution

// Wrong: counts an empty subarray at every index when `k` is 0.
func subarraySum(nums []int, k int64) int64 {
	totals := map[int64]int64{0: 1}
	var total, count int64
	for _, num := range nums {
		total += int64(num)
		totals[total]++
		count += totals[total-k]
	}
	return count
}
