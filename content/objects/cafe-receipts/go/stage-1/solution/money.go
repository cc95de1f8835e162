package main

import "fmt"

// Money is an amount in cents.
type Money int

// String formats 1205 cents as "12.05".
func (m Money) String() string {
	return fmt.Sprintf("%d.%02d", m/100, m%100)
}
