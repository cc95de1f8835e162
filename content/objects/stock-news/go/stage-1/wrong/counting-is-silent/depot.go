package main

type StockListener interface {
	StockChanged(product string, before, now int)
}

type Depot struct {
	stock     map[string]int
	listeners []StockListener
}

var _ Warehouse = (*Depot)(nil)

func NewDepot(outbox Outbox) *Depot {
	return &Depot{
		stock: map[string]int{},
		listeners: []StockListener{
			Website{outbox},
			Buyer{outbox},
		},
	}
}

func (d *Depot) Arrive(product string, count int) {
	d.setStock(product, d.stock[product]+count)
}

func (d *Depot) Sell(product string, count int) bool {
	if d.stock[product] < count {
		return false
	}
	d.setStock(product, d.stock[product]-count)
	return true
}

func (d *Depot) Correct(product string, count int) {
	d.stock[product] = count
}

func (d *Depot) setStock(product string, now int) {
	before := d.stock[product]
	d.stock[product] = now
	for _, listener := range d.listeners {
		listener.StockChanged(product, before, now)
	}
}
