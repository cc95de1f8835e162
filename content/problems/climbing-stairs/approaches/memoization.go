package solution

const modulus = 1_000_000_007

func climbStairs(n int) int {
	cache := map[int]int{}

	// The number of ways to reach this step.
	var ways func(step int) int
	ways = func(step int) int {
		if step <= 1 {
			return 1
		}
		if count, ok := cache[step]; ok {
			return count
		}
		count := ways(step-1) + ways(step-2)
		if n > 45 { // only the follow-up takes a remainder
			count %= modulus
		}
		cache[step] = count
		return count
	}

	return ways(n)
}
