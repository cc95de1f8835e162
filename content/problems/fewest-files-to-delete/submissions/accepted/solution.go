package solution

import "slices"

func fewestDeletions(sizes []int, needed int) int {
	slices.Sort(sizes)
	freed := 0
	for deleted := 1; deleted <= len(sizes); deleted++ {
		freed += sizes[len(sizes)-deleted]
		if freed >= needed {
			return deleted
		}
	}
	return -1
}
