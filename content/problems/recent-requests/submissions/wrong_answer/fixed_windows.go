package solution

// Wrong: resets the count at each multiple of `window` instead of using a sliding window.
type RecentRequests struct {
	window, current, count int
}

func NewRecentRequests(window int) *RecentRequests {
	return &RecentRequests{window: window}
}

func (r *RecentRequests) Ping(time int) int {
	if time/r.window != r.current {
		r.current = time / r.window
		r.count = 0
	}
	r.count++
	return r.count
}
