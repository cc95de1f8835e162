package main

type Depot struct {
	outbox Outbox
	stock  map[string]int
}

var _ Warehouse = (*Depot)(nil)

func NewDepot(outbox Outbox) *Depot {
	return &Depot{outbox: outbox, stock: map[string]int{}}
}

func (d *Depot) Arrive(product string, count int) {
	before := d.stock[product]
	d.stock[product] = before + count
	if before == 0 {
		d.outbox.Send("website", product+" available")
	}
}

func (d *Depot) Sell(product string, count int) bool {
	before := d.stock[product]
	if before < count {
		return false
	}
	d.stock[product] = before - count
	if before-count == 0 {
		d.outbox.Send("website", product+" sold out")
	}
	if before >= 5 && before-count < 5 {
		d.outbox.Send("buyer", "order "+product)
	}
	return true
}

func (d *Depot) Correct(product string, count int) {
	before := d.stock[product]
	d.stock[product] = count
	if before == 0 && count > 0 {
		d.outbox.Send("website", product+" available")
	}
	if before > 0 && count == 0 {
		d.outbox.Send("website", product+" sold out")
	}
	if before >= 5 && count < 5 {
		d.outbox.Send("buyer", "order "+product)
	}
}
