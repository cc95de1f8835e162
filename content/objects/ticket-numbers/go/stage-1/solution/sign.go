package main

import "fmt"

func signText(counter *TicketCounter) string {
	if counter.Called() == 0 {
		return "Welcome"
	}
	return fmt.Sprintf("Number %d, %d waiting", counter.Called(), counter.Waiting())
}
