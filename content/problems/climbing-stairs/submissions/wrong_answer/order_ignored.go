package solution

// Wrong: treats different orders of the same moves as one way.
func climbStairs(n int) int {
	return n/2 + 1
}
