package solution

func countComponents(n int, edges [][]int) int {
	labels := make([]int, n)
	for node := range n {
		labels[node] = node
	}
	for _, edge := range edges {
		oldLabel, newLabel := labels[edge[0]], labels[edge[1]]
		if oldLabel != newLabel {
			for node := range n {
				if labels[node] == oldLabel {
					labels[node] = newLabel
				}
			}
		}
	}
	distinct := map[int]bool{}
	for _, label := range labels {
		distinct[label] = true
	}
	return len(distinct)
}
