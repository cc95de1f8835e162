package main

type Customer struct {
	Name  string
	Email string
	Phone string // empty if we don't know it
}
