package solution

// Wrong: treats numbers that differ by a multiple of 64 as equal.
func containsDuplicate(nums []int) bool {
	seen := uint64(0)
	for _, invoice := range nums {
		bit := uint64(1) << (invoice % 64)
		if seen&bit != 0 {
			return true
		}
		seen |= bit
	}
	return false
}
