package main

import (
	"fmt"
	"reflect"
)

// onsiteMustForget complains if an object of the submission still refers to a number.
func onsiteMustForget(holder any, number int) {
	if (&finder{int64(number), map[visit]bool{}}).finds(reflect.ValueOf(holder)) {
		panic(fmt.Sprintf("%d still takes up memory, although nobody can get it any more", number))
	}
}

type finder struct {
	number int64
	seen   map[visit]bool
}

func (f *finder) finds(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.Int, reflect.Int32, reflect.Int64:
		return v.Int() == f.number
	case reflect.Interface:
		return f.finds(v.Elem())
	case reflect.Pointer:
		this := visit{v.UnsafePointer(), v.Type()}
		if v.IsNil() || f.seen[this] || v.Type() == reflect.TypeOf(&worker{}) {
			return false
		}
		f.seen[this] = true
		return f.finds(v.Elem())
	case reflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			if f.finds(v.Field(i)) {
				return true
			}
		}
	case reflect.Slice, reflect.Array:
		for i := 0; i < v.Len(); i++ {
			if f.finds(v.Index(i)) {
				return true
			}
		}
	case reflect.Map:
		for _, key := range v.MapKeys() {
			if f.finds(key) || f.finds(v.MapIndex(key)) {
				return true
			}
		}
	}
	return false
}
