package solution

func countErrors(codes []int, queries [][]int) []int {
	before := make([]int, len(codes)+1) // errors before each index
	for i, code := range codes {
		before[i+1] = before[i]
		if code >= 500 {
			before[i+1]++
		}
	}
	counts := make([]int, len(queries))
	for i, query := range queries {
		counts[i] = before[query[1]+1] - before[query[0]]
	}
	return counts
}
