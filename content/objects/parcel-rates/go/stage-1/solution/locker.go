package main

type Locker struct{}

func (Locker) MaxGrams() int {
	return 5_000
}

func (Locker) Price(grams int) int {
	return 300
}

func (Locker) Days(grams int) int {
	return 3
}
