package main

const childLimit = 20

type ChildTerms struct {
	CheckingTerms
}

func (ChildTerms) Available(balance int) int {
	if balance < childLimit {
		return balance
	}
	return childLimit
}
