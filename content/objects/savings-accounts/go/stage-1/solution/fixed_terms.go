package main

type FixedTerms struct{}

func (FixedTerms) Available(balance int) int {
	return 0
}

func (FixedTerms) MonthlyFee() int {
	return 0
}
