package main

import "fmt"

type CafeTill struct{}

var _ Till = (*CafeTill)(nil)

func NewCafeTill() *CafeTill {
	return &CafeTill{}
}

func (t *CafeTill) Receipt(items []Item) string {
	text := ""
	sum := 0
	for _, item := range items {
		price := item.Count * item.Cents
		sum += price
		text += fmt.Sprintf("%d %s %d.%02d\n", item.Count, item.Name, price/100, price%100)
	}
	if sum >= 2000 {
		discount := sum / 10
		sum -= discount
		text += fmt.Sprintf("discount -%d.%02d\n", discount/100, discount%100)
	}
	tax := sum * 8 / 100
	text += fmt.Sprintf("tax %d.%02d\n", tax/100, tax%100)
	sum += tax
	text += fmt.Sprintf("total %d.%02d", sum/100, sum%100)
	return text
}
