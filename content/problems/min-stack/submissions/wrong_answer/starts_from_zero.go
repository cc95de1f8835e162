package solution

// Wrong: starts with a minimum of 0, so a positive value is never the minimum.
type MinStack struct {
	values, minimums []int
}

func NewMinStack() *MinStack {
	return &MinStack{minimums: []int{0}}
}

func (s *MinStack) Push(val int) {
	minimum := s.GetMin()
	if val < minimum {
		minimum = val
	}
	s.values = append(s.values, val)
	s.minimums = append(s.minimums, minimum)
}

func (s *MinStack) Pop() {
	s.values = s.values[:len(s.values)-1]
	s.minimums = s.minimums[:len(s.minimums)-1]
}

func (s *MinStack) Top() int {
	return s.values[len(s.values)-1]
}

func (s *MinStack) GetMin() int {
	return s.minimums[len(s.minimums)-1]
}
