package solution

// Wrong: allows only `k` flights, although `k` stops allow `k + 1`.
func findCheapestPrice(n int, flights [][]int, src, dst, k int) int {
	const unreachable = 1_000_000_000
	cheapest := make([]int, n)
	for city := range cheapest {
		cheapest[city] = unreachable
	}
	cheapest[src] = 0
	for round := 0; round < k; round++ {
		next := append([]int(nil), cheapest...)
		for _, flight := range flights {
			if price := cheapest[flight[0]] + flight[2]; price < next[flight[1]] {
				next[flight[1]] = price
			}
		}
		cheapest = next
	}
	if cheapest[dst] == unreachable {
		return -1
	}
	return cheapest[dst]
}
