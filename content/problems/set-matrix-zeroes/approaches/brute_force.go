package solution

import "slices"

func setZeroes(matrix [][]int) {
	original := make([][]int, len(matrix))
	for i, row := range matrix {
		original[i] = slices.Clone(row)
	}
	for i := range matrix {
		for j := range matrix[i] {
			zeroInColumn := func(row []int) bool { return row[j] == 0 }
			if slices.Contains(original[i], 0) || slices.ContainsFunc(original, zeroInColumn) {
				matrix[i][j] = 0
			}
		}
	}
}
