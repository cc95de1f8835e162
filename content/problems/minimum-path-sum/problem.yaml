name: Minimum Path Sum
difficulty: medium
category: dynamic-programming
topics: [dynamic-programming, matrix]
aliases: [LeetCode 64, cheapest grid path, min cost path, dp]
signature: "minPathSum(grid: int[][]) -> int"
checker: exact
complexity: {time: n, space: n, n: cells}
pictures:
  grid: {shape: grid}
