func maxWindowSum(values []int, k int) int64 {
	return int64(math.Round(findMaxAverage(values, k) * float64(k)))
}
