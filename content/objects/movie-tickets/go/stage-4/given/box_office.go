package main

type BoxOffice interface {
	// Buy sells seats of this type side by side, or returns false if no row has enough of them.
	Buy(party Party, seatType SeatType) (Order, bool)

	// Refund puts all seats of the order back on sale.
	Refund(order Order)

	// Reserve holds seats until the customer pays. It chooses them as Buy does.
	Reserve(party Party, seatType SeatType) (Order, bool)

	// Pay sells the reserved seats, or returns false if the customer took too long.
	Pay(order Order) bool
}
