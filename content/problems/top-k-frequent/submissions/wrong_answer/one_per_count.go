package solution

// Wrong: keeps only one word for each frequency.
func topKFrequent(words []string, k int) []string {
	counts := map[string]int{}
	for _, message := range words {
		counts[message]++
	}
	byCount := make([]string, len(words)+1)
	for message, count := range counts {
		if byCount[count] == "" || message < byCount[count] {
			byCount[count] = message
		}
	}
	answer := []string{}
	for count := len(words); count > 0 && len(answer) < k; count-- {
		if byCount[count] != "" {
			answer = append(answer, byCount[count])
		}
	}
	return answer
}
