package main

const shelfSpace = 20

type StorageTeam struct {
	outbox Outbox
}

func (s StorageTeam) StockChanged(product string, before, now int) {
	if before < shelfSpace && now >= shelfSpace {
		s.outbox.Send("storage", "make room for "+product)
	}
}
