package solution

type products struct {
	smallest, largest int
}

func maxProduct(nums []int) int {
	// endingAt[i]: the smallest and the largest product of a subarray that ends at index i
	endingAt := make([]products, len(nums))
	endingAt[0] = products{nums[0], nums[0]}
	for i := 1; i < len(nums); i++ {
		previous := endingAt[i-1]
		one, other := previous.smallest*nums[i], previous.largest*nums[i]
		endingAt[i] = products{min(nums[i], one, other), max(nums[i], one, other)}
	}

	best := nums[0]
	for _, each := range endingAt {
		best = max(best, each.largest)
	}
	return best
}
