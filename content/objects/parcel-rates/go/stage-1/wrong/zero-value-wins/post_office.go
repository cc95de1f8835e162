package main

// Carrier has the rules of one service.
type Carrier interface {
	MaxGrams() int
	Price(grams int) int
	Days(grams int) int
}

type PostOffice struct {
	carriers map[Service]Carrier
}

var _ Counter = (*PostOffice)(nil)

func NewPostOffice() *PostOffice {
	return &PostOffice{carriers: map[Service]Carrier{
		ServiceLocker:  Locker{},
		ServiceCourier: Courier{},
	}}
}

func (p *PostOffice) Accepts(service Service, grams int) bool {
	return grams <= p.carriers[service].MaxGrams()
}

func (p *PostOffice) Price(service Service, grams int) int {
	return p.carriers[service].Price(grams)
}

func (p *PostOffice) Days(service Service, grams int) int {
	return p.carriers[service].Days(grams)
}

func (p *PostOffice) Cheapest(grams int) (best Service, found bool) {
	for service := range p.carriers {
		if !p.Accepts(service, grams) {
			continue
		}
		found = true
		if p.Price(service, grams) < p.Price(best, grams) {
			best = service
		}
	}
	return best, found
}
