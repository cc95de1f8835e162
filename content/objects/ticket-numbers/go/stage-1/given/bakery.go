package main

type Bakery interface {
	// TakeNumber gives a customer the next number.
	TakeNumber() int

	// CallNext calls the next number, or returns false if nobody is waiting.
	CallNext() (int, bool)

	// Sign returns "Number 3, 2 waiting", or "Welcome" if no number was called today.
	Sign() string

	BeginDay()
}
