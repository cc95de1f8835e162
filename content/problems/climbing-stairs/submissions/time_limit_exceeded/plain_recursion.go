package solution

// Too slow: counts the ways below each stage again and again: exponential.
func climbStairs(stages int) int {
	if stages <= 1 {
		return 1
	}
	return climbStairs(stages-1) + climbStairs(stages-2)
}
