package kata

type FizzBuzz struct{}

// NewFizzBuzz returns a game that counts from first to last, and includes both.
// -1,000,000 <= first <= last <= 1,000,000.
func NewFizzBuzz(first, last int) *FizzBuzz {
	return &FizzBuzz{}
}

// Fizz calls print for each multiple of 3 that isn't a multiple of 5.
func (g *FizzBuzz) Fizz(print func()) {}

// Buzz calls print for each multiple of 5 that isn't a multiple of 3.
func (g *FizzBuzz) Buzz(print func()) {}

// FizzBuzz calls print for each multiple of 15.
func (g *FizzBuzz) FizzBuzz(print func()) {}

// Number calls print with each remaining number.
func (g *FizzBuzz) Number(print func(int)) {}
