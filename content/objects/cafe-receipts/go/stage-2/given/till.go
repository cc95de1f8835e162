package main

type Till interface {
	// Receipt returns the lines of the receipt, separated by "\n".
	Receipt(items []Item) string

	// Entry returns one line for the accountant, such as "19.17;1.53;20.70".
	Entry(items []Item) string
}
