package solution

// Wrong: repeats each bracketed part one time too many.
func decodeString(s string) string {
	output := []byte{}
	numbers, starts := []int{}, []int{}
	times := 0
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case c >= '0' && c <= '9':
			times = 10*times + int(c-'0')
		case c == '[':
			numbers, starts = append(numbers, times), append(starts, len(output))
			times = 0
		case c == ']':
			last := len(numbers) - 1
			part := output[starts[last]:]
			for copies := 0; copies < numbers[last] && len(output) <= 200_000; copies++ {
				output = append(output, part...)
			}
			numbers, starts = numbers[:last], starts[:last]
		default:
			output = append(output, c)
		}
	}
	return string(output)
}
