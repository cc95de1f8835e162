package solution

func productExceptSelf(nums []int) []int64 {
	products := make([]int64, len(nums))
	for i := range nums {
		products[i] = 1
		for j, num := range nums {
			if j != i {
				products[i] *= int64(num)
			}
		}
	}
	return products
}
