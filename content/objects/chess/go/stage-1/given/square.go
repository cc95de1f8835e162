package main

// Square has a file and a rank from 1 to 8: a1 is {1, 1}, h1 is {8, 1}, and h8 is {8, 8}.
type Square struct {
	File, Rank int
}
