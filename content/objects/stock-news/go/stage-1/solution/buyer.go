package main

const reorderBelow = 5

type Buyer struct {
	outbox Outbox
}

func (b Buyer) StockChanged(product string, before, now int) {
	if before >= reorderBelow && now < reorderBelow {
		b.outbox.Send("buyer", "order "+product)
	}
}
