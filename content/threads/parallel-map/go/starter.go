package kata

type ParallelMap struct{}

func NewParallelMap() *ParallelMap {
	return &ParallelMap{}
}

// Apply calls work for all items at the same time, and returns the results in the order of the
// items. Several goroutines may call this method at once. work never panics.
func (m *ParallelMap) Apply(items []int, work func(int) int) []int {
	return nil
}
