package solution

// Wrong: keeps sums in 32-bit floats, which can't hold large integers exactly.
type NumArray struct {
	before []float32
}

func NewNumArray(nums []int) *NumArray {
	before := make([]float32, len(nums)+1)
	for i, value := range nums {
		before[i+1] = before[i] + float32(value)
	}
	return &NumArray{before}
}

func (s *NumArray) SumRange(left int, right int) int64 {
	return int64(s.before[right+1] - s.before[left])
}
