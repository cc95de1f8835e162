// All calls share one wait group, so a caller waits for another one's items.
package kata

import "sync"

type ParallelMap struct{ wg sync.WaitGroup }

func NewParallelMap() *ParallelMap { return &ParallelMap{} }

func (m *ParallelMap) Apply(items []int, work func(int) int) []int {
	out := make([]int, len(items))
	for i, x := range items {
		m.wg.Add(1)
		go func(i, x int) {
			defer m.wg.Done()
			out[i] = work(x)
		}(i, x)
	}
	m.wg.Wait()
	return out
}
