package main

type PostOffice struct{}

var _ Counter = (*PostOffice)(nil)

func NewPostOffice() *PostOffice {
	return &PostOffice{}
}

func (p *PostOffice) Accepts(service Service, grams int) bool {
	if service == ServiceLocker {
		return grams <= 5000
	}
	if service == ServiceLetter {
		return grams <= 500
	}
	return grams <= 30000
}

func (p *PostOffice) Price(service Service, grams int) int {
	if service == ServiceLocker {
		return 300
	}
	if service == ServiceLetter {
		return 150
	}
	price := 500
	for rest := grams; rest > 0; rest -= 1000 {
		price += 100
	}
	return price
}

func (p *PostOffice) Days(service Service, grams int) int {
	if service == ServiceLocker {
		return 3
	}
	if service == ServiceLetter {
		return 4
	}
	if grams > 10000 {
		return 2
	}
	return 1
}

func (p *PostOffice) Cheapest(grams int) (Service, bool) {
	if grams <= 500 {
		return ServiceLetter, true
	}
	if grams <= 5000 {
		return ServiceLocker, true
	}
	if grams <= 30000 {
		return ServiceCourier, true
	}
	return 0, false
}
