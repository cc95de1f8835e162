package solution

// Wrong: rejects 1, which is 2⁰.
func isPowerOfTwo(n int64) bool {
	if n <= 0 || n%2 != 0 {
		return false
	}
	for n%2 == 0 {
		n /= 2
	}
	return n == 1
}
