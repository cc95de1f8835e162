package kata

import (
	"log"

	"golang.org/x/sync/errgroup"
)

type ParallelMap struct{}

func NewParallelMap() *ParallelMap { return &ParallelMap{} }

func (*ParallelMap) Apply(items []int, work func(int) int) []int {
	results := make([]int, len(items))
	var g errgroup.Group
	for i, each := range items {
		i, each := i, each
		g.Go(func() error {
			results[i] = work(each)
			log.Printf("done %d", i)
			return nil
		})
	}
	if err := g.Wait(); err != nil {
		log.Println(err)
	}
	return results
}
