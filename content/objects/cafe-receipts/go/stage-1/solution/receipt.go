package main

import (
	"fmt"
	"strings"
)

func formatReceipt(bill Bill) string {
	var text strings.Builder
	for _, line := range bill.Lines {
		fmt.Fprintf(&text, "%d %s %s\n", line.Item.Count, line.Item.Name, line.Price)
	}
	if bill.Discount > 0 {
		fmt.Fprintf(&text, "discount -%s\n", bill.Discount)
	}
	fmt.Fprintf(&text, "tax %s\n", bill.Tax)
	fmt.Fprintf(&text, "total %s", bill.Total)
	return text.String()
}
