package kata

type SingleFlight struct{}

func NewSingleFlight() *SingleFlight {
	return &SingleFlight{}
}

// Get returns what load returns. If another goroutine is loading the key already, it waits for its
// result instead. If the load fails, everyone who waits for it gets the error. load never
// panics.
func (f *SingleFlight) Get(key string, load func() (string, error)) (string, error) {
	return load()
}
