package solution

// Wrong: an odd, negative exponent has the remainder -1, so its factor is lost.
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
