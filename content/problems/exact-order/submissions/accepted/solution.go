package solution

func canFill(packs []int, order int) bool {
	reachable := make([]bool, order+1)
	reachable[0] = true
	for _, size := range packs {
		for total := size; total <= order; total++ { // upward: reuse the size
			reachable[total] = reachable[total] || reachable[total-size]
		}
	}
	return reachable[order]
}
