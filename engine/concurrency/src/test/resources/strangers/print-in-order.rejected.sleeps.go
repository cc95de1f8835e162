type Steps struct{}

func NewSteps() *Steps { return &Steps{} }
func (*Steps) First(print func()) { print() }
func (*Steps) Second(print func()) {
	time.Sleep(100 * time.Millisecond)
	print()
}
func (*Steps) Third(print func()) {
	time.Sleep(200 * time.Millisecond)
	print()
}
