package solution

const modulus = 1_000_000_007

func climbStairs(stages int) int {
	previous, ways := 0, 1 // ways to reach the previous and the current step
	for i := 0; i < stages; i++ {
		previous, ways = ways, previous+ways
		if stages > 45 { // only the follow-up takes a remainder
			ways %= modulus
		}
	}
	return ways
}
