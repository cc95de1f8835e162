package solution

const modulus = 1_000_000_007

func climbStairs(n int) int {
	ways := make([]int, n+1) // ways[step]: the number of ways to reach this step
	ways[0], ways[1] = 1, 1
	for step := 2; step <= n; step++ {
		ways[step] = ways[step-1] + ways[step-2]
		if n > 45 { // only the follow-up takes a remainder
			ways[step] %= modulus
		}
	}
	return ways[n]
}
