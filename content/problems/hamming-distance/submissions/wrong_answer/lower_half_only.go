package solution

import "math/bits"

// Wrong: only compares the lowest 32 bits of each element.
func hammingDistance(first []int64, second []int64) int {
	distance := 0
	for i := range first {
		distance += bits.OnesCount32(uint32(first[i] ^ second[i]))
	}
	return distance
}
