// A lock for each pair stops opposite transfers, but three in a cycle still deadlock.
package kata

import "sync"

type Bank struct {
	gates sync.Map
	locks []sync.Mutex
	money []int
}

func NewBank(accounts, balance int) *Bank {
	b := &Bank{locks: make([]sync.Mutex, accounts), money: make([]int, accounts)}
	for i := range b.money {
		b.money[i] = balance
	}
	return b
}

func (b *Bank) Transfer(from, to, amount int) bool {
	if from == to {
		return b.Balance(from) >= amount
	}
	pair := [2]int{from, to}
	if from > to {
		pair = [2]int{to, from}
	}
	g, _ := b.gates.LoadOrStore(pair, &sync.Mutex{})
	for _, m := range []*sync.Mutex{g.(*sync.Mutex), &b.locks[from], &b.locks[to]} {
		m.Lock()
		defer m.Unlock()
	}
	if b.money[from] < amount {
		return false
	}
	b.money[from] -= amount
	b.money[to] += amount
	return true
}

func (b *Bank) Balance(n int) int {
	b.locks[n].Lock()
	defer b.locks[n].Unlock()
	return b.money[n]
}
