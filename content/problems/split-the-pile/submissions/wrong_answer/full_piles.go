package solution

// Wrong: assumes that every pile but one is filled up to the limit.
func countPiles(boxes int64, limit int) int64 {
	return (boxes + int64(limit) - 1) / int64(limit)
}
