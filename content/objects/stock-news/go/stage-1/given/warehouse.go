package main

// Warehouse starts with every product out of stock.
type Warehouse interface {
	Arrive(product string, count int)

	// Sell reports whether there were enough.
	Sell(product string, count int) bool

	// Correct sets the stock, after somebody counted how many there really are.
	Correct(product string, count int)
}
