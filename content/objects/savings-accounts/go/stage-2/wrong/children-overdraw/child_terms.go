package main

const childLimit = 20

type ChildTerms struct{}

func (ChildTerms) Available(balance int) int {
	return childLimit
}

func (ChildTerms) MonthlyFee() int {
	return 0
}
