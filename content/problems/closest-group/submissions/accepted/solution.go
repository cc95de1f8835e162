package solution

import (
	"math"
	"slices"
)

func smallestSpread(ratings []int, k int) int {
	slices.Sort(ratings)
	best := math.MaxInt
	for i := 0; i+k <= len(ratings); i++ {
		best = min(best, ratings[i+k-1]-ratings[i])
	}
	return best
}
