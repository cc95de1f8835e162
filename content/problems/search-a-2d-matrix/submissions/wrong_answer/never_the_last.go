package solution

// Wrong: ends the binary search when one value is left, without checking it.
func searchMatrix(matrix [][]int, target int) bool {
	columns := len(matrix[0])
	low, high := 0, len(matrix)*columns-1
	for low < high {
		mid := (low + high) / 2
		value := matrix[mid/columns][mid%columns]
		if value == target {
			return true
		}
		if value < target {
			low = mid + 1
		} else {
			high = mid - 1
		}
	}
	return false
}
