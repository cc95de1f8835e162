package main

import "fmt"

type Sign struct{}

func (Sign) Text() string {
	called := GetCounter().called
	if called == 0 {
		return "Welcome"
	}
	waiting := GetCounter().taken - called
	return fmt.Sprintf("Number %d, %d waiting", called, waiting)
}
