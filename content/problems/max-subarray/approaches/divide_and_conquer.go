package solution

func maxSubArray(nums []int) int64 {
	return best(nums, 0, len(nums))
}

// best returns the largest sum of a subarray of nums[start:end].
func best(nums []int, start, end int) int64 {
	if end-start == 1 {
		return int64(nums[start])
	}
	mid := (start + end) / 2

	toTheLeft := int64(nums[mid-1])
	total := int64(0)
	for i := mid - 1; i >= start; i-- {
		total += int64(nums[i])
		toTheLeft = max(toTheLeft, total)
	}

	toTheRight := int64(nums[mid])
	total = 0
	for i := mid; i < end; i++ {
		total += int64(nums[i])
		toTheRight = max(toTheRight, total)
	}

	return max(best(nums, start, mid), best(nums, mid, end), toTheLeft+toTheRight)
}
