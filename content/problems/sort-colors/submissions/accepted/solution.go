package solution

func sortColors(nums []int) {
	low := 0          // everything before this index is 0
	next := 0         // everything from low up to this index is 1
	high := len(nums) // everything from this index on is 2
	for next < high {
		switch nums[next] {
		case 0:
			nums[low], nums[next] = nums[next], nums[low]
			low++
			next++
		case 2:
			high-- // don't advance: the new value is unchecked
			nums[next], nums[high] = nums[high], nums[next]
		default:
			next++
		}
	}
}
