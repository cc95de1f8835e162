package main

const (
	discountThreshold Money = 2_000
	discountPercent         = 10
	taxPercent              = 8
)

type Line struct {
	Item  Item
	Price Money
}

// Bill is what guests pay.
type Bill struct {
	Lines    []Line
	Discount Money
	Net      Money // after the discount, before tax
	Tax      Money
	Total    Money
}

func NewBill(items []Item) Bill {
	var bill Bill
	var subtotal Money
	for _, item := range items {
		price := Money(item.Count * item.Cents)
		bill.Lines = append(bill.Lines, Line{item, price})
		subtotal += price
	}
	if subtotal >= discountThreshold {
		bill.Discount = subtotal * discountPercent / 100
	}
	bill.Net = subtotal - bill.Discount
	bill.Tax = bill.Net * (taxPercent / 100)
	bill.Total = bill.Net + bill.Tax
	return bill
}
