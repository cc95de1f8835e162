package solution

import (
	"cmp"
	"slices"
)

func leaderboard(points []int, seconds []int) []int {
	players := make([]int, len(points))
	for i := range players {
		players[i] = i
	}
	slices.SortFunc(players, func(a, b int) int {
		return cmp.Or(
			cmp.Compare(points[b], points[a]),
			cmp.Compare(seconds[a], seconds[b]),
			cmp.Compare(a, b),
		)
	})
	return players
}
