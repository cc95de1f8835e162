package main

import "fmt"

func formatEntry(bill Bill) string {
	return fmt.Sprintf("%d;%d;%d", bill.Net, bill.Tax, bill.Total)
}
