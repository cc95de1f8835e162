package main

// indexOf returns -1 if the element is missing.
func indexOf[T comparable](all []T, wanted T) int {
	for i, each := range all {
		if each == wanted {
			return i
		}
	}
	return -1
}

// without returns a copy that lacks the element at an index, or the same slice if the index is -1.
func without[T any](all []T, index int) []T {
	if index < 0 {
		return all
	}
	return append(append([]T(nil), all[:index]...), all[index+1:]...)
}

func smaller(one, other int) int {
	if one < other {
		return one
	}
	return other
}
