package main

const heavyGrams = 10_000

type Courier struct{}

func (Courier) MaxGrams() int {
	return 30_000
}

func (Courier) Price(grams int) int {
	kilograms := grams / 1_000
	return 500 + 100*kilograms
}

func (Courier) Days(grams int) int {
	if grams > heavyGrams {
		return 2
	}
	return 1
}
