// Each fork is a channel with one token, and the last philosopher starts on the other side.
package kata

type DiningTable struct {
	forks []chan struct{}
}

func NewDiningTable(seats int) *DiningTable {
	t := &DiningTable{}
	for i := 0; i < seats; i++ {
		fork := make(chan struct{}, 1)
		fork <- struct{}{}
		t.forks = append(t.forks, fork)
	}
	return t
}

func (t *DiningTable) Dine(philosopher int, eat func()) {
	left, right := t.forks[philosopher], t.forks[(philosopher+1)%len(t.forks)]
	if philosopher == len(t.forks)-1 {
		left, right = right, left
	}
	<-left
	defer func() { left <- struct{}{} }()
	<-right
	defer func() { right <- struct{}{} }()
	eat()
}
