package main

import (
	"reflect"
	"unsafe"
)

// hasLeak tells whether goroutines are blocked forever on channels that nothing else can reach. They
// stay in memory, and each call may add some more.
//
// The answer is no if anything else could reach such a channel: a function that the object keeps, or
// a goroutine that waits for other reasons.
func (x *execution) hasLeak() bool {
	waiting := x.unfinished()
	if len(waiting) == 0 || x.isEndless {
		return false
	}
	for _, each := range waiting {
		if each.starter == nil || len(each.operations) == 0 {
			return false
		}
	}
	known := knownChannels{all: x.channels, reached: map[unsafe.Pointer]bool{}, seen: map[part]bool{}}
	for _, each := range packageVariables {
		known.add(each.value.Elem())
	}
	for _, each := range x.roots {
		if v := each.value.Elem(); v.Kind() != reflect.Func { // the program's own know no channels
			known.add(v)
		}
	}
	for _, each := range waiting {
		for _, operation := range each.operations {
			if operation.on != nil && known.reached[operation.on.name] {
				return false
			}
		}
	}
	return !known.perhapsMore
}

func (x *execution) unfinished() []*worker {
	var unfinished []*worker
	for _, each := range x.workers {
		if !each.finished {
			unfinished = append(unfinished, each)
		}
	}
	return unfinished
}

// knownChannels are those that can be reached from a program's objects.
type knownChannels struct {
	all         map[unsafe.Pointer]*channel
	reached     map[unsafe.Pointer]bool
	seen        map[part]bool
	perhapsMore bool
}

// part is some memory. Two slices can begin at the same address.
type part struct {
	at     unsafe.Pointer
	of     reflect.Type
	length int
}

func (k *knownChannels) isNew(v reflect.Value, length int) bool {
	this := part{v.UnsafePointer(), v.Type(), length}
	isNew := this.at != nil && !k.seen[this]
	k.seen[this] = true
	return isNew
}

func (k *knownChannels) add(v reflect.Value) {
	switch v.Kind() {
	case reflect.Func:
		k.perhapsMore = k.perhapsMore || !v.IsNil()
	case reflect.Interface:
		k.add(v.Elem())
	case reflect.Pointer:
		if v.Type() != reflect.TypeOf(&worker{}) && k.isNew(v, 1) {
			k.add(v.Elem())
		}
	case reflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			k.add(v.Field(i))
		}
	case reflect.Slice:
		if !k.isNew(v, v.Len()) {
			return
		}
		fallthrough
	case reflect.Array:
		for i := 0; i < v.Len(); i++ {
			k.add(v.Index(i))
		}
	case reflect.Map:
		if !k.isNew(v, 1) {
			return
		}
		for _, key := range v.MapKeys() {
			k.add(key)
			k.add(v.MapIndex(key))
		}
	case reflect.Chan:
		if !k.isNew(v, 1) {
			return
		}
		k.reached[v.UnsafePointer()] = true
		if c := k.all[v.UnsafePointer()]; c != nil {
			for _, each := range c.items {
				k.add(reflect.ValueOf(each.value))
			}
		}
	}
}

func explainLeak(o *outcome) *finding {
	x := o.execution
	first := x.unfinished()[0]
	x.keepConnected(first)
	return &finding{"Goroutine leak", capital(first.name) +
		" is blocked forever on a channel that nothing else can reach.", o, []*worker{first}}
}
