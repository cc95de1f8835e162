package main

import "fmt"

func formatEntry(bill Bill) string {
	return fmt.Sprintf("%s;%s;%s", bill.Net+bill.Discount, bill.Tax, bill.Total)
}
