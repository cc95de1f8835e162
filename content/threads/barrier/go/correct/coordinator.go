// A goroutine collects all arrivals and releases them. Don't ship it: that goroutine leaks.
package kata

type Barrier struct {
	arrivals chan chan struct{}
}

func NewBarrier(parties int) *Barrier {
	b := &Barrier{make(chan chan struct{})}
	go func() {
		for {
			waiting := make([]chan struct{}, parties)
			for i := range waiting {
				waiting[i] = <-b.arrivals
			}
			for _, each := range waiting {
				close(each)
			}
		}
	}()
	return b
}

func (b *Barrier) Await() {
	open := make(chan struct{})
	b.arrivals <- open
	<-open
}
