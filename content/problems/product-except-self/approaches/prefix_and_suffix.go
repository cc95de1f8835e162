package solution

func productExceptSelf(nums []int) []int64 {
	n := len(nums)
	before := make([]int64, n)
	before[0] = 1
	for i := 1; i < n; i++ {
		before[i] = before[i-1] * int64(nums[i-1])
	}
	after := make([]int64, n)
	after[n-1] = 1
	for i := n - 2; i >= 0; i-- {
		after[i] = after[i+1] * int64(nums[i+1])
	}
	products := make([]int64, n)
	for i := range n {
		products[i] = before[i] * after[i]
	}
	return products
}
