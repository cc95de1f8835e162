package solution

func countPiles(boxes int64, limit int) int64 {
	memo := map[int64]int64{}
	var piles func(size int64) int64
	piles = func(size int64) int64 {
		if size <= int64(limit) {
			return 1
		}
		if answer, found := memo[size]; found {
			return answer
		}
		third := (size + 2) / 3 // rounded up
		answer := piles(third) + piles(size-third)
		memo[size] = answer
		return answer
	}
	return piles(boxes)
}
