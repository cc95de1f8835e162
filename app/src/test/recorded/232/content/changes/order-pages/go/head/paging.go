package main

import "errors"

const maxPageSize = 50

type Page struct {
	Orders     []*Order
	NextCursor *int // nil on the last page
}

// Page returns part of the customer's history. A nil cursor selects the first page.
func (b *OrderBook) Page(customer string, size int, cursor *int) (Page, error) {
	if size < 1 || size > maxPageSize {
		return Page{}, errors.New("bad page size")
	}
	var last *Order
	if cursor != nil {
		last = b.byID[*cursor]
		if last == nil || last.Customer != customer {
			return Page{}, errors.New("bad cursor")
		}
	}
	var orders []*Order
	for _, order := range b.History(customer) {
		if last == nil || follows(order, last) {
			orders = append(orders, order)
		}
		if len(orders) == size+1 {
			next := orders[size-1].ID
			return Page{Orders: orders[:size], NextCursor: &next}, nil
		}
	}
	return Page{Orders: orders}, nil
}

func follows(order, last *Order) bool {
	return order.PlacedAt <= last.PlacedAt && order.ID < last.ID
}
