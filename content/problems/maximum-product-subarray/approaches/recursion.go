package solution

type products struct {
	smallest, largest int
}

func maxProduct(nums []int) int {
	// The smallest and the largest product of a subarray that ends at index i.
	var endingAt func(i int) products
	endingAt = func(i int) products {
		if i == 0 {
			return products{nums[0], nums[0]}
		}
		previous := endingAt(i - 1)
		one, other := previous.smallest*nums[i], previous.largest*nums[i]
		return products{min(nums[i], one, other), max(nums[i], one, other)}
	}

	best := nums[0]
	for i := range nums {
		best = max(best, endingAt(i).largest)
	}
	return best
}
