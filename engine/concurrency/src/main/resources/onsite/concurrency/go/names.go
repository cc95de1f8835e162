package main

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"unsafe"
)

// root is a variable of the program, such as queue.
type root struct {
	name  string
	value reflect.Value // a pointer to it
}

// onsiteRoots tells which objects a program creates, so that their fields have names.
func onsiteRoots(namesAndPointers ...any) {
	x := current
	for i := 0; i < len(namesAndPointers); i += 2 {
		x.roots = append(x.roots, root{namesAndPointers[i].(string), reflect.ValueOf(namesAndPointers[i+1])})
	}
}

// onsiteLocal names a local variable that several goroutines use.
func onsiteLocal[T any](name string, p *T) {
	if x := current; x.traced {
		x.roots = append(x.roots, root{"", reflect.ValueOf(p)})
		x.names[unsafe.Pointer(p)] = name
		x.locals[unsafe.Pointer(p)] = &local{name, x.me}
	}
}

// name returns what people would call an address, such as accounts[0].balance.
func (x *execution) name(p unsafe.Pointer) string {
	if name := x.names[p]; name != "" {
		return name
	}
	x.walk()
	return x.names[p]
}

// object returns the name of a whole object, whose first field has the same address.
func (x *execution) object(p unsafe.Pointer) string {
	if name := x.objects[p]; name != "" {
		return name
	}
	x.walk()
	return x.objects[p]
}

func (x *execution) walk() {
	for _, each := range x.roots {
		w := walk{x, x.locals[each.value.UnsafePointer()], map[visit]bool{}}
		name := x.names[each.value.UnsafePointer()]
		if name == "" && each.value.Elem().Kind() != reflect.Pointer {
			name = each.name
		}
		w.add(each.value.Elem(), name, 0)
	}
	for _, each := range packageVariables {
		w := walk{x, nil, map[visit]bool{}}
		w.add(each.value.Elem(), each.name, 0)
	}
}

var packageVariables []root

// onsiteGlobal names a variable of the submission's package.
func onsiteGlobal(name string, p any) {
	for _, each := range packageVariables {
		if each.name == name {
			return
		}
	}
	packageVariables = append(packageVariables, root{name, reflect.ValueOf(p)})
}

type visit struct {
	at unsafe.Pointer
	of reflect.Type
}

// walk gives names to everything that can be reached from a variable.
type walk struct {
	*execution
	from *local // nil if the variable isn't local
	seen map[visit]bool
}

const (
	depthMax    = 12
	elementsMax = 40
)

func (w walk) add(v reflect.Value, name string, depth int) {
	if depth > depthMax || !v.CanAddr() {
		return
	}
	p := unsafe.Pointer(v.UnsafeAddr())
	if w.seen[visit{p, v.Type()}] {
		return
	}
	w.seen[visit{p, v.Type()}] = true
	w.set(w.objects, p, name)
	if isOurs(v.Type()) && v.Kind() == reflect.Struct {
		w.set(w.names, p, name)
		if inner := v.FieldByName("value"); inner.IsValid() {
			w.add(inner, name, depth+1)
		}
		return
	}
	if v.Kind() != reflect.Struct && v.Kind() != reflect.Array {
		w.set(w.names, p, name)
	}
	switch v.Kind() {
	case reflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			field := v.Type().Field(i)
			w.add(v.Field(i), join(name, field), depth+1)
		}
	case reflect.Pointer:
		if !v.IsNil() {
			w.add(v.Elem(), name, depth+1)
		}
	case reflect.Interface:
		if !v.IsNil() && v.Elem().Kind() == reflect.Pointer && !v.Elem().IsNil() {
			w.add(v.Elem().Elem(), name, depth+1)
		}
	case reflect.Slice, reflect.Array:
		for i := 0; i < v.Len() && i < elementsMax; i++ {
			w.add(v.Index(i), name+"["+strconv.Itoa(i)+"]", depth+1)
		}
	case reflect.Chan:
		w.set(w.names, v.UnsafePointer(), name)
	case reflect.Map:
		w.set(w.names, v.UnsafePointer(), name)
		for _, key := range v.MapKeys() {
			if element := v.MapIndex(key); element.Kind() == reflect.Pointer && !element.IsNil() {
				w.add(element.Elem(), name+"["+text(key, 1)+"]", depth+1)
			}
		}
	}
}

func (w walk) set(names map[unsafe.Pointer]string, p unsafe.Pointer, name string) {
	if p != nil && names[p] == "" {
		names[p] = name
		if w.from != nil && w.locals[p] == nil {
			w.locals[p] = w.from
		}
	}
}

func join(name string, field reflect.StructField) string {
	if field.Anonymous {
		return name
	}
	if name == "" {
		return field.Name
	}
	return name + "." + field.Name
}

// show returns a value as Go's source would have it, or nearly so.
func show(value any) string {
	return text(reflect.ValueOf(value), 0)
}

const shortMax = 30

// short returns a value for people, who know objects by their names.
func (x *execution) short(value any) string {
	v := reflect.ValueOf(value)
	if v.IsValid() && v.Kind() == reflect.Pointer && !v.IsNil() {
		if name := x.object(v.UnsafePointer()); name != "" {
			return name
		}
		return "a " + strings.TrimPrefix(typeName(v.Type().Elem()), "*")
	}
	shown := strings.ReplaceAll(text(v, 0), "a chan struct {}", "a channel")
	if v.Kind() == reflect.Chan && !v.IsNil() {
		return "a channel"
	}
	if v.Kind() == reflect.Struct && v.Type().Name() != "" && (len(shown) > shortMax || strings.Contains(shown, "a chan")) {
		return "a " + typeName(v.Type())
	}
	if len([]rune(shown)) > shortMax {
		shown = string([]rune(shown)[:shortMax]) + "…"
	}
	return shown
}

func typeName(t reflect.Type) string {
	name := t.String()
	for _, ours := range []string{"main.submitted_", "main.reference_", "main.onsite", "main."} {
		name = strings.ReplaceAll(name, ours, "")
	}
	return name
}

func text(v reflect.Value, depth int) string {
	if !v.IsValid() {
		return "nil"
	}
	if depth > 4 {
		return "…"
	}
	if v.Type().Implements(errorType) {
		if (v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface) && v.IsNil() {
			return "nil"
		}
		return "an error"
	}
	switch v.Kind() {
	case reflect.Bool:
		return strconv.FormatBool(v.Bool())
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		if v.Type() == durationType {
			return fmt.Sprint(v)
		}
		return strconv.FormatInt(v.Int(), 10)
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64, reflect.Uintptr:
		return strconv.FormatUint(v.Uint(), 10)
	case reflect.Float32, reflect.Float64:
		return strconv.FormatFloat(v.Float(), 'g', -1, 64)
	case reflect.String:
		return strconv.Quote(v.String())
	case reflect.Slice, reflect.Array:
		var all []string
		for i := 0; i < v.Len(); i++ {
			all = append(all, text(v.Index(i), depth+1))
		}
		return "[" + strings.Join(all, " ") + "]"
	case reflect.Struct:
		var all []string
		for i := 0; i < v.NumField(); i++ {
			all = append(all, text(v.Field(i), depth+1))
		}
		return "{" + strings.Join(all, " ") + "}"
	case reflect.Interface:
		return text(v.Elem(), depth)
	case reflect.Pointer, reflect.Func, reflect.Chan, reflect.Map, reflect.UnsafePointer:
		if v.IsNil() {
			return "nil"
		}
	}
	return "a " + typeName(v.Type())
}

// orderOf returns a text by which keys of a map are sorted. Pointers have the order in which they
// were added.
func (x *execution) orderOf(key any) string {
	v := reflect.ValueOf(key)
	switch v.Kind() {
	case reflect.Pointer, reflect.Chan:
		return fmt.Sprintf("%08d", x.remember(key))
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return fmt.Sprintf("%020d", uint64(v.Int())+1<<63)
	}
	return fmt.Sprint(key)
}

// remember numbers pointers in the order in which they are first seen.
func (x *execution) remember(key any) int {
	v := reflect.ValueOf(key)
	if v.Kind() != reflect.Pointer && v.Kind() != reflect.Chan {
		return 0
	}
	if x.numbers == nil {
		x.numbers = map[unsafe.Pointer]int{}
	}
	p := v.UnsafePointer()
	if _, ok := x.numbers[p]; !ok {
		x.numbers[p] = len(x.numbers)
	}
	return x.numbers[p]
}
