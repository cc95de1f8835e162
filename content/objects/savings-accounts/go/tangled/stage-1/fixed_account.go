package main

type FixedAccount struct {
	BasicAccount
}

func (a *FixedAccount) Withdraw(amount int) {
	panic("this account is fixed")
}
