package solution

// Wrong: accepts 0 as a power of two.
func isPowerOfTwo(n int64) bool {
	return n >= 0 && n&(n-1) == 0
}
