package main

type ChildAccount struct {
	BasicAccount
}

func (a *ChildAccount) Withdraw(amount int) {
	if amount > 20 {
		panic("that's too much for a child")
	}
	a.BasicAccount.Withdraw(amount)
}
