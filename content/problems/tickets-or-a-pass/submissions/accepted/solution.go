package solution

func minFare(fares []int, passPrice int, passDays int) int {
	n := len(fares)
	best := make([]int, n+1) // best[i]: the minimum cost from day i onward
	for i := n - 1; i >= 0; i-- {
		withTicket := fares[i] + best[i+1]
		withPass := passPrice + best[min(i+passDays, n)]
		best[i] = min(withTicket, withPass)
	}
	return best[0]
}
