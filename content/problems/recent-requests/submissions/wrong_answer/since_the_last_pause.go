package solution

// Wrong: only expires requests after a pause of at least `window` milliseconds.
type RecentRequests struct {
	window, last, count int
}

func NewRecentRequests(window int) *RecentRequests {
	return &RecentRequests{window: window}
}

func (r *RecentRequests) Ping(time int) int {
	if time-r.last >= r.window {
		r.count = 0
	}
	r.last = time
	r.count++
	return r.count
}
