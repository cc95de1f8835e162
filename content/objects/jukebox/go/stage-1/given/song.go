package main

type Song struct {
	Name    string
	Seconds int
	Votes   int
}
