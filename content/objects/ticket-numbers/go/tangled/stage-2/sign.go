package main

import "fmt"

type Sign struct{}

func (Sign) Text(shop int) string {
	called := GetCounter(shop).called
	if called == 0 {
		return "Welcome"
	}
	waiting := GetCounter(shop).taken - called
	return fmt.Sprintf("Number %d, %d waiting", called, waiting)
}
