package solution

// Wrong: stops when the values of `nums1` run out and never copies the rest of `nums2`.
func merge(first []int, count int, second []int) {
	i, j := count, len(second)
	for i > 0 && j > 0 {
		if first[i-1] > second[j-1] {
			i--
			first[i+j] = first[i]
		} else {
			j--
			first[i+j] = second[j]
		}
	}
}
