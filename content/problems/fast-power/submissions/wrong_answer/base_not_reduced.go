package solution

// Wrong: squares the base without reducing it by the modulus first, so large bases overflow 64
// bits.
func modularPowers(queries [][]int64) []int {
	remainders := make([]int, len(queries))
	for i, query := range queries {
		square, exponent, modulus := query[0], query[1], query[2]
		result := 1 % modulus
		for ; exponent > 0; exponent /= 2 {
			if exponent%2 == 1 {
				result = result * square % modulus
			}
			square = square * square % modulus
		}
		remainders[i] = int(result)
	}
	return remainders
}
