package main

type Customer struct {
	Name  string
	Email string
}
