// A read-write lock for each stripe.
package kata

import "sync"

type stripe struct {
	sync.RWMutex
	values map[int]string
}

type StripedMap struct {
	stripes []stripe
}

func NewStripedMap(stripes int) *StripedMap {
	m := &StripedMap{make([]stripe, stripes)}
	for i := range m.stripes {
		m.stripes[i].values = make(map[int]string)
	}
	return m
}

func (m *StripedMap) of(key int) *stripe {
	number := key % len(m.stripes)
	if number < 0 {
		number = -number
	}
	return &m.stripes[number]
}

func (m *StripedMap) Get(key int) (value string, ok bool) {
	s := m.of(key)
	s.RLock()
	defer s.RUnlock()
	value, ok = s.values[key]
	return
}

func (m *StripedMap) Put(key int, value string) {
	s := m.of(key)
	s.Lock()
	defer s.Unlock()
	s.values[key] = value
}

func (m *StripedMap) GetOrCreate(key int, create func() string) string {
	if value, ok := m.Get(key); ok {
		return value
	}
	s := m.of(key)
	s.Lock()
	defer s.Unlock()
	if value, ok := s.values[key]; ok {
		return value
	}
	s.values[key] = create()
	return s.values[key]
}

func (m *StripedMap) Remove(key int) {
	s := m.of(key)
	s.Lock()
	defer s.Unlock()
	delete(s.values, key)
}

func (m *StripedMap) Size() (size int) {
	for i := range m.stripes {
		m.stripes[i].RLock()
	}
	for i := range m.stripes {
		size += len(m.stripes[i].values)
		m.stripes[i].RUnlock()
	}
	return size
}
