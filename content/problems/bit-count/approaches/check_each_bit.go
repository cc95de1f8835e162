package solution

func hammingWeight(n int64) int {
	count := 0
	for bits := uint64(n); bits != 0; bits >>= 1 { // unsigned, so that >> shifts in a 0
		count += int(bits & 1)
	}
	return count
}
