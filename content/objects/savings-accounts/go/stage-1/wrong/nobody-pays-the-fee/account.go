package main

// Terms are the rules of one kind of account.
type Terms interface {
	// Available returns the most that the owner can take out of this balance at once.
	Available(balance int) int
	MonthlyFee() int
}

type Account struct {
	terms   Terms
	balance int
}

func (a *Account) Balance() int {
	return a.balance
}

func (a *Account) Deposit(amount int) {
	a.balance += amount
}

// Withdraw reports whether the owner got the money. Any account may refuse.
func (a *Account) Withdraw(amount int) bool {
	if amount > a.terms.Available(a.balance) {
		return false
	}
	a.balance -= amount
	return true
}

func (a Account) EndMonth() {
	a.balance -= a.terms.MonthlyFee()
	if a.balance < 0 {
		a.balance = 0
	}
}
