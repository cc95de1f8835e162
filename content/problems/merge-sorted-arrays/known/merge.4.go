type ForOnsite struct{}

func (adapter ForOnsite) merge(first []int, count int, second []int) {
	merge(first, count, second, len(second))
}
