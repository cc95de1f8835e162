package main

// Bank takes amounts in whole dollars above 0. Everyone opens one account before they use it.
type Bank interface {
	Open(owner string, kind Kind)

	Deposit(owner string, amount int)

	// Withdraw reports whether the owner got the money.
	Withdraw(owner string, amount int) bool

	// Transfer reports whether the money moved. The two owners are different people.
	Transfer(from, to string, amount int) bool

	// EndMonth charges the monthly fees.
	EndMonth()

	Balance(owner string) int
}
