package main

import (
	"errors"
	"sort"
)

type Order struct {
	ID, Cents, PlacedAt int
	Customer            string
	Canceled            bool
}

type OrderBook struct {
	Now        int
	byID       map[int]*Order
	byCustomer map[string][]*Order
}

func NewOrderBook() *OrderBook {
	return &OrderBook{byID: map[int]*Order{}, byCustomer: map[string][]*Order{}}
}

func (b *OrderBook) Add(customer string, cents, placedAt int) (int, error) {
	if cents <= 0 {
		return 0, errors.New("amount must be positive")
	}
	if placedAt > b.Now {
		return 0, errors.New("time is in the future")
	}
	order := &Order{ID: len(b.byID) + 1, Customer: customer, Cents: cents, PlacedAt: placedAt}
	b.byID[order.ID] = order
	b.byCustomer[customer] = append(b.byCustomer[customer], order)
	return order.ID, nil
}

func (b *OrderBook) Cancel(id int) error {
	order, ok := b.byID[id]
	if !ok {
		return errors.New("unknown order")
	}
	if order.Canceled {
		return errors.New("already canceled")
	}
	order.Canceled = true
	return nil
}

// History returns the customer's active orders, newest first.
func (b *OrderBook) History(customer string) []*Order {
	var active []*Order
	for _, order := range b.byCustomer[customer] {
		if !order.Canceled {
			active = append(active, order)
		}
	}
	sort.Slice(active, func(i, j int) bool {
		if active[i].PlacedAt != active[j].PlacedAt {
			return active[i].PlacedAt > active[j].PlacedAt
		}
		return active[i].ID > active[j].ID
	})
	return active
}
