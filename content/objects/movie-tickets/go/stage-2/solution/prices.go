package main

const (
	adultPrice  = 14
	childPrice  = 9
	familyPrice = 38
)

// totalPrice tries every number of family tickets, and returns the lowest price in dollars.
func totalPrice(party Party) int {
	best := admission(party, 0)
	for families := 1; families <= party.Size(); families++ {
		if price := admission(party, families); price < best {
			best = price
		}
	}
	return best
}

func admission(party Party, families int) int {
	price := families * familyPrice
	if adults := party.Adults - 2*families; adults > 0 {
		price += adults * adultPrice
	}
	if children := party.Children - 3*families; children > 0 {
		price += children * childPrice
	}
	return price
}
