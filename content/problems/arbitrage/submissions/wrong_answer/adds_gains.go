package solution

import "math"

// Wrong: adds up the trades' percentage gains and losses instead of compounding them.
func arbitrage(rates [][]float64) bool {
	best := make([]float64, len(rates))
	for range rates {
		improved := false
		for from, row := range rates {
			for to, rate := range row {
				gain := rate - 1
				if rate == 0 {
					gain = math.Inf(-1)
				}
				if best[from]+gain > best[to]+1e-9 {
					best[to] = best[from] + gain
					improved = true
				}
			}
		}
		if !improved {
			return false
		}
	}
	return true
}
