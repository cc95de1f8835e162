package main

type Till interface {
	// Receipt returns the lines of the receipt, separated by "\n".
	Receipt(items []Item) string
}
