package solution

// Wrong: leaves n out when it XORs the expected numbers with the array.
func missingNumber(nums []int) int {
	missing := 0
	for i, num := range nums {
		missing ^= i ^ num
	}
	return missing
}
