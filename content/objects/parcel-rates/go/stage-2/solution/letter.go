package main

type Letter struct{}

func (Letter) MaxGrams() int {
	return 500
}

func (Letter) Price(grams int) int {
	return 150
}

func (Letter) Days(grams int) int {
	return 4
}
