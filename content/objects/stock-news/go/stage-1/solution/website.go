package main

type Website struct {
	outbox Outbox
}

func (w Website) StockChanged(product string, before, now int) {
	switch {
	case before == 0 && now > 0:
		w.outbox.Send("website", product+" available")
	case before > 0 && now == 0:
		w.outbox.Send("website", product+" sold out")
	}
}
