package solution

// Follow-up: remembers the answers, but almost every question is new: n² steps.
type RangeSums struct {
	values  []int
	answers map[[2]int]int64
}

func NewRangeSums(values []int) *RangeSums {
	return &RangeSums{values, map[[2]int]int64{}}
}

func (s *RangeSums) Sum(first int, last int) int64 {
	question := [2]int{first, last}
	if answer, ok := s.answers[question]; ok {
		return answer
	}
	var sum int64
	for _, value := range s.values[first : last+1] {
		sum += int64(value)
	}
	s.answers[question] = sum
	return sum
}
