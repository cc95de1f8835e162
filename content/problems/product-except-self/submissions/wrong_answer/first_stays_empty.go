package solution

// Wrong: never computes the product for index 0, which stays 1.
func productExceptSelf(nums []int) []int64 {
	products := make([]int64, len(nums))
	left := int64(1)
	for i, num := range nums {
		products[i] = left
		left *= int64(num)
	}
	right := int64(1)
	for i := len(nums) - 1; i > 0; i-- {
		products[i] *= right
		right *= int64(nums[i])
	}
	return products
}
