// Each stripe is a channel that holds its map.
package kata

type StripedMap struct {
	stripes []chan map[int]string
}

func NewStripedMap(stripes int) *StripedMap {
	m := &StripedMap{}
	for len(m.stripes) < stripes {
		stripe := make(chan map[int]string, 1)
		stripe <- map[int]string{}
		m.stripes = append(m.stripes, stripe)
	}
	return m
}

func (m *StripedMap) use(key int, use func(map[int]string)) {
	stripe := m.stripes[(key%len(m.stripes)+len(m.stripes))%len(m.stripes)]
	values := <-stripe
	defer func() { stripe <- values }()
	use(values)
}

func (m *StripedMap) Get(key int) (value string, ok bool) {
	m.use(key, func(values map[int]string) { value, ok = values[key] })
	return value, ok
}

func (m *StripedMap) Put(key int, value string) {
	m.use(key, func(values map[int]string) { values[key] = value })
}

func (m *StripedMap) GetOrCreate(key int, create func() string) (value string) {
	m.use(key, func(values map[int]string) {
		if _, ok := values[key]; !ok {
			values[key] = create()
		}
		value = values[key]
	})
	return value
}

func (m *StripedMap) Remove(key int) {
	m.use(key, func(values map[int]string) { delete(values, key) })
}

func (m *StripedMap) Size() int {
	size := 0
	for _, stripe := range m.stripes {
		values := <-stripe
		defer func(stripe chan map[int]string) { stripe <- values }(stripe)
		size += len(values)
	}
	return size
}
