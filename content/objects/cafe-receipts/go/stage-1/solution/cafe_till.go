package main

type CafeTill struct{}

var _ Till = (*CafeTill)(nil)

func NewCafeTill() *CafeTill {
	return &CafeTill{}
}

func (t *CafeTill) Receipt(items []Item) string {
	return formatReceipt(NewBill(items))
}
