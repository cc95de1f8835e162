package main

type Account interface {
	Balance() int
	Deposit(amount int)
	Withdraw(amount int)
}

type BasicAccount struct {
	balance int
}

func (a *BasicAccount) Balance() int {
	return a.balance
}

func (a *BasicAccount) Deposit(amount int) {
	a.balance += amount
}

func (a *BasicAccount) Withdraw(amount int) {
	a.balance -= amount
}
