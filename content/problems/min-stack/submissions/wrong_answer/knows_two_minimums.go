package solution

// Wrong: remembers only one previous minimum, which isn't enough after two are popped.
type MinStack struct {
	values            []int
	minimum, previous int
}

func NewMinStack() *MinStack {
	return &MinStack{}
}

func (s *MinStack) Push(val int) {
	if len(s.values) == 0 {
		s.minimum, s.previous = val, val
	} else if val <= s.minimum {
		s.minimum, s.previous = val, s.minimum
	}
	s.values = append(s.values, val)
}

func (s *MinStack) Pop() {
	last := len(s.values) - 1
	if s.values[last] == s.minimum {
		s.minimum = s.previous
	}
	s.values = s.values[:last]
}

func (s *MinStack) Top() int {
	return s.values[len(s.values)-1]
}

func (s *MinStack) GetMin() int {
	return s.minimum
}
