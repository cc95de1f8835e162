package solution

import "strconv"

func hammingWeight(n int64) int {
	unsigned := uint64(n) // two's complement, if n is negative
	count := 0
	for _, digit := range strconv.FormatUint(unsigned, 2) {
		if digit == '1' {
			count++
		}
	}
	return count
}
