package solution

func countAffected(n int, calls [][]int, broken int) int {
	callers := make([][]int, n)
	for _, call := range calls {
		caller, callee := call[0], call[1]
		callers[callee] = append(callers[callee], caller)
	}
	seen := make([]bool, n)
	seen[broken] = true
	stack := []int{broken}
	affected := 0
	for len(stack) > 0 {
		service := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		affected++
		for _, caller := range callers[service] {
			if !seen[caller] {
				seen[caller] = true
				stack = append(stack, caller)
			}
		}
	}
	return affected
}
