func squareRoots(values []int) []int {
	roots := make([]int, len(values))
	for i, value := range values {
		roots[i] = mySqrt(value)
	}
	return roots
}
