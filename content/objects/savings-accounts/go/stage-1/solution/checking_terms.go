package main

type CheckingTerms struct{}

func (CheckingTerms) Available(balance int) int {
	return balance
}

func (CheckingTerms) MonthlyFee() int {
	return 2
}
