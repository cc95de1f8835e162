package solution

// Wrong: records a minimum on only some pushes, but removes one on every pop.
type MinStack struct {
	values, minimums []int
}

func NewMinStack() *MinStack {
	return &MinStack{}
}

func (s *MinStack) Push(val int) {
	s.values = append(s.values, val)
	if len(s.minimums) == 0 || val <= s.GetMin() {
		s.minimums = append(s.minimums, val)
	}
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
