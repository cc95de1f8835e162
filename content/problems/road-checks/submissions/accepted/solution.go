package solution

const check = 1

func answerChecks(n int, events [][]int) []bool {
	parent := make([]int, n)
	size := make([]int, n)
	for x := range n {
		parent[x], size[x] = x, 1
	}
	find := func(x int) int {
		for parent[x] != x {
			parent[x] = parent[parent[x]]
			x = parent[x]
		}
		return x
	}
	var answers []bool
	for _, event := range events {
		a, b := find(event[1]), find(event[2])
		if event[0] == check {
			answers = append(answers, a == b)
		} else if a != b {
			if size[a] < size[b] {
				a, b = b, a
			}
			parent[b] = a
			size[a] += size[b]
		}
	}
	return answers
}
