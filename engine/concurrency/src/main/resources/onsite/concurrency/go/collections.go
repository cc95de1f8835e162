package main

import "unsafe"

// These types replace those of package sync, too.

type onsitePool struct {
	New   func() any
	free  []any
	clock clock
}

func (p *onsitePool) Get() any {
	x := current
	x.reach(unsafe.Pointer(p), true, "pool")
	if last := len(p.free) - 1; last >= 0 {
		value := p.free[last]
		p.free = p.free[:last]
		x.me.acquire(p.clock)
		return value
	}
	if p.New == nil {
		return nil
	}
	return p.New()
}

func (p *onsitePool) Put(value any) {
	x := current
	x.reach(unsafe.Pointer(p), true, "pool")
	if value != nil {
		x.me.release(&p.clock)
		p.free = append(p.free, value)
	}
}

// onsiteSyncMap replaces sync.Map. Its keys keep the order in which they came.
type onsiteSyncMap struct {
	keys   []any
	values map[any]any
	clock  clock
}

func (m *onsiteSyncMap) use(writes bool, call string, key any) {
	x := current
	x.reach(unsafe.Pointer(m), writes, "map")
	x.me.acquire(m.clock)
	if writes {
		x.me.release(&m.clock)
		x.changed()
	}
	if x.traced {
		how := read
		if writes {
			how = write
		}
		x.tell(event{what: "calls " + x.name(unsafe.Pointer(m)) + "." + call + "(" + show(key) + ")", effect: how, location: unsafe.Pointer(m)})
	}
}

func (m *onsiteSyncMap) put(key, value any) {
	if m.values == nil {
		m.values = map[any]any{}
	}
	if _, ok := m.values[key]; !ok {
		m.keys = append(m.keys, key)
	}
	m.values[key] = value
}

func (m *onsiteSyncMap) remove(key any) {
	for i, each := range m.keys {
		if each == key {
			m.keys = without(m.keys, i)
			break
		}
	}
	delete(m.values, key)
}

func (m *onsiteSyncMap) Load(key any) (value any, ok bool) {
	m.use(false, "Load", key)
	value, ok = m.values[key]
	return
}

func (m *onsiteSyncMap) Store(key, value any) {
	m.use(true, "Store", key)
	m.put(key, value)
}

func (m *onsiteSyncMap) LoadOrStore(key, value any) (actual any, loaded bool) {
	m.use(true, "LoadOrStore", key)
	if old, ok := m.values[key]; ok {
		return old, true
	}
	m.put(key, value)
	return value, false
}

func (m *onsiteSyncMap) LoadAndDelete(key any) (value any, loaded bool) {
	m.use(true, "LoadAndDelete", key)
	value, loaded = m.values[key]
	m.remove(key)
	return
}

func (m *onsiteSyncMap) Delete(key any) {
	m.use(true, "Delete", key)
	m.remove(key)
}

func (m *onsiteSyncMap) Swap(key, value any) (previous any, loaded bool) {
	m.use(true, "Swap", key)
	previous, loaded = m.values[key]
	m.put(key, value)
	return
}

func (m *onsiteSyncMap) CompareAndSwap(key, old, value any) bool {
	m.use(true, "CompareAndSwap", key)
	if now, ok := m.values[key]; !ok || now != old {
		return false
	}
	m.put(key, value)
	return true
}

func (m *onsiteSyncMap) CompareAndDelete(key, old any) bool {
	m.use(true, "CompareAndDelete", key)
	if now, ok := m.values[key]; !ok || now != old {
		return false
	}
	m.remove(key)
	return true
}

func (m *onsiteSyncMap) Clear() {
	m.use(true, "Clear", nil)
	m.keys, m.values = nil, nil
}

func (m *onsiteSyncMap) Range(f func(key, value any) bool) {
	m.use(false, "Range", nil)
	for _, key := range append([]any(nil), m.keys...) {
		if value, ok := m.values[key]; ok && !f(key, value) {
			return
		}
	}
}
