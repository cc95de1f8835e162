package main

type CafeTill struct{}

var _ Till = (*CafeTill)(nil)

func NewCafeTill() *CafeTill {
	return &CafeTill{}
}

func (t *CafeTill) Receipt(items []Item) string {
	return formatReceipt(NewBill(items))
}

func (t *CafeTill) Entry(items []Item) string {
	return formatEntry(NewBill(items))
}
