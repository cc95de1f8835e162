// items[:] isn't a copy, so the results overwrite the caller's items.
package kata

import "sync"

type ParallelMap struct{}

func NewParallelMap() *ParallelMap { return &ParallelMap{} }

func (m *ParallelMap) Apply(items []int, work func(int) int) []int {
	out := items[:]
	var wg sync.WaitGroup
	wg.Add(len(items))
	for i, x := range items {
		go func(i, x int) {
			defer wg.Done()
			out[i] = work(x)
		}(i, x)
	}
	wg.Wait()
	return out
}
