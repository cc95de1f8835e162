name: Search a 2D Matrix
difficulty: medium
category: sorting-and-searching
topics: [matrix, binary-search]
aliases: [LeetCode 74, sorted matrix, sorted grid, bisect]
signature: "searchMatrix(matrix: int[][], target: int) -> boolean"
checker: exact
complexity: {time: log n, space: "1", n: values in the matrix}
limits: {python_skips: 0}
pictures:
  matrix: {shape: grid}
