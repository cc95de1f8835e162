package main

type BoxOffice interface {
	// Buy sells seats of this type side by side, or returns false if no row has enough of them.
	Buy(party Party, seatType SeatType) (Order, bool)

	// Refund puts all seats of the order back on sale.
	Refund(order Order)
}
