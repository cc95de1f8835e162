package solution

func getSum(a int, b int) int {
	var sum, carry int32 // 32 bits, so that the last column is the sign
	for column := int32(1); column != 0; column <<= 1 {
		x, y := int32(a)&column, int32(b)&column
		sum |= x ^ y ^ carry
		carry = (x&y | x&carry | y&carry) << 1
	}
	return int(sum)
}
