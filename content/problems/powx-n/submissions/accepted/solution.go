package solution

func myPow(x float64, n int) float64 {
	base, exponent := x, int64(n)
	if exponent < 0 {
		base, exponent = 1/x, -exponent
	}
	result := 1.0
	for ; exponent > 0; exponent /= 2 {
		if exponent%2 == 1 {
			result *= base
		}
		base *= base
	}
	return result
}
