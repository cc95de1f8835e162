package main

type Vehicle struct {
	name       string
	hourlyRate int
	minHours   int
	equipment  []string
}
