package main

const childLimit = 20

type ChildTerms struct{}

func (ChildTerms) Available(balance int) int {
	if balance < childLimit {
		return balance
	}
	return childLimit
}

func (ChildTerms) MonthlyFee() int {
	return 0
}
