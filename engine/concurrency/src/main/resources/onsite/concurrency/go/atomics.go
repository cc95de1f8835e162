package main

import (
	"reflect"
	"unsafe"
)

// Atomic variables

// atomically comes before each operation on an atomic variable.
func atomically[T any](p *T, writes, reads bool) {
	x := current
	x.reach(unsafe.Pointer(p), writes, "atomic")
	me := x.me
	x.use(unsafe.Pointer(p), me.line, writes, true, func() string { return x.name(unsafe.Pointer(p)) })
	published := &x.memory.at(unsafe.Pointer(p)).sync
	if reads {
		me.acquire(*published)
	}
	if writes {
		me.replace(published)
	}
}

func tellAtomic[T any](p *T, verb string, how effect) {
	x := current
	value := *p
	x.acts(func() string { return show(value) })
	if x.traced {
		x.tellAccess(unsafe.Pointer(p), "", verb, func() string { return x.short(value) }, how)
	}
}

func change[T any](p *T, value T) {
	if !equal(*p, value) {
		current.changed()
	}
	*p = value
}

func onsiteAtomicLoad[T any](p *T) T {
	atomically(p, false, true)
	tellAtomic(p, "reads", read)
	return *p
}

func onsiteAtomicStore[T any](p *T, value T) {
	atomically(p, true, false)
	change(p, value)
	tellAtomic(p, "writes", write)
}

func onsiteAtomicSwap[T any](p *T, value T) T {
	atomically(p, true, true)
	old := *p
	change(p, value)
	tellAtomic(p, "writes", update)
	return old
}

func onsiteAtomicCompareAndSwap[T comparable](p *T, old, value T) bool {
	atomically(p, true, true)
	if *p != old {
		x := current
		x.tell(event{what: x.ifTraced("finds another value in " + x.name(unsafe.Pointer(p))), effect: read, location: unsafe.Pointer(p)})
		return false
	}
	change(p, value)
	tellAtomic(p, "writes", update)
	return true
}

type integer interface {
	~int32 | ~int64 | ~uint32 | ~uint64 | ~uintptr
}

func onsiteAtomicAdd[T integer](p *T, delta T) T {
	atomically(p, true, true)
	change(p, *p+delta)
	tellAtomic(p, "writes", update)
	return *p
}

func onsiteAtomicAnd[T integer](p *T, mask T) T {
	atomically(p, true, true)
	old := *p
	change(p, *p&mask)
	tellAtomic(p, "writes", update)
	return old
}

func onsiteAtomicOr[T integer](p *T, mask T) T {
	atomically(p, true, true)
	old := *p
	change(p, *p|mask)
	tellAtomic(p, "writes", update)
	return old
}

type onsiteAtomic[T comparable] struct{ value T }

func (a *onsiteAtomic[T]) Load() T        { return onsiteAtomicLoad(&a.value) }
func (a *onsiteAtomic[T]) Store(value T)  { onsiteAtomicStore(&a.value, value) }
func (a *onsiteAtomic[T]) Swap(value T) T { return onsiteAtomicSwap(&a.value, value) }
func (a *onsiteAtomic[T]) CompareAndSwap(old, value T) bool {
	return onsiteAtomicCompareAndSwap(&a.value, old, value)
}

type onsiteAtomicInteger[T integer] struct{ value T }

func (a *onsiteAtomicInteger[T]) Load() T        { return onsiteAtomicLoad(&a.value) }
func (a *onsiteAtomicInteger[T]) Store(value T)  { onsiteAtomicStore(&a.value, value) }
func (a *onsiteAtomicInteger[T]) Swap(value T) T { return onsiteAtomicSwap(&a.value, value) }
func (a *onsiteAtomicInteger[T]) Add(delta T) T  { return onsiteAtomicAdd(&a.value, delta) }
func (a *onsiteAtomicInteger[T]) And(mask T) T   { return onsiteAtomicAnd(&a.value, mask) }
func (a *onsiteAtomicInteger[T]) Or(mask T) T    { return onsiteAtomicOr(&a.value, mask) }
func (a *onsiteAtomicInteger[T]) CompareAndSwap(old, value T) bool {
	return onsiteAtomicCompareAndSwap(&a.value, old, value)
}

type (
	onsiteInt32   = onsiteAtomicInteger[int32]
	onsiteInt64   = onsiteAtomicInteger[int64]
	onsiteUint32  = onsiteAtomicInteger[uint32]
	onsiteUint64  = onsiteAtomicInteger[uint64]
	onsiteUintptr = onsiteAtomicInteger[uintptr]
	onsiteBool    = onsiteAtomic[bool]
)

type onsitePointer[T any] struct{ value *T }

func (a *onsitePointer[T]) Load() *T         { return onsiteAtomicLoad(&a.value) }
func (a *onsitePointer[T]) Store(value *T)   { onsiteAtomicStore(&a.value, value) }
func (a *onsitePointer[T]) Swap(value *T) *T { return onsiteAtomicSwap(&a.value, value) }
func (a *onsitePointer[T]) CompareAndSwap(old, value *T) bool {
	return onsiteAtomicCompareAndSwap(&a.value, old, value)
}

type onsiteValue struct{ value any }

func (a *onsiteValue) Load() any { return onsiteAtomicLoad(&a.value) }

func (a *onsiteValue) Store(value any) {
	a.check(value)
	onsiteAtomicStore(&a.value, value)
}

func (a *onsiteValue) Swap(value any) any {
	a.check(value)
	return onsiteAtomicSwap(&a.value, value)
}

func (a *onsiteValue) check(value any) {
	if value == nil {
		panic("sync/atomic: store of nil value into Value")
	}
	if a.value != nil && reflect.TypeOf(a.value) != reflect.TypeOf(value) {
		panic("sync/atomic: store of inconsistently typed value into Value")
	}
}

func (a *onsiteValue) CompareAndSwap(old, value any) bool {
	a.check(value)
	atomically(&a.value, true, true)
	if a.value != old {
		return false
	}
	change(&a.value, value)
	tellAtomic(&a.value, "writes", update)
	return true
}
