package kata

// StripedMap puts key 5 into stripe 1 if there are two stripes, and key -5, too.
type StripedMap struct{}

func NewStripedMap(stripes int) *StripedMap {
	return &StripedMap{}
}

// Get returns the value, and whether the map has the key.
func (m *StripedMap) Get(key int) (string, bool) {
	return "", false
}

// Put adds the value, or replaces the old one.
func (m *StripedMap) Put(key int, value string) {}

// GetOrCreate returns the value. If there is none, it adds what create returns. If create panics,
// the caller gets the panic, and the map stays as it was.
func (m *StripedMap) GetOrCreate(key int, create func() string) string {
	return ""
}

func (m *StripedMap) Remove(key int) {}

// Size returns how many keys the map has. This number was right at some moment during the call.
func (m *StripedMap) Size() int {
	return 0
}
