package solution

// Wrong: returns 1 for every negative exponent.
func myPow(x float64, n int) float64 {
	if n < 0 {
		x = 1 / x
	}
	result := 1.0
	for ; n != 0; n /= 2 {
		if n%2 == 1 {
			result *= x
		}
		x *= x
	}
	return result
}
