package main

type Item struct {
	Name  string
	Count int
	Cents int // the price of one
}
