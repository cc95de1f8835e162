package solution

import "slices"

func maxSubArray(nums []int) int64 {
	ending := make([]int64, len(nums)) // the largest sum of a subarray that ends at each index
	ending[0] = int64(nums[0])
	for i := 1; i < len(nums); i++ {
		num := int64(nums[i])
		ending[i] = max(num, ending[i-1]+num)
	}
	return slices.Max(ending)
}
