name: Insert Position
difficulty: easy
category: sorting-and-searching
topics: [arrays, binary-search]
aliases: [Search Insert Position, lower bound, bisect]
similarTo: [LeetCode 35]
signature: "insertPositions(sorted: int[], targets: int[]) -> int[]"
checker: exact
complexity: {time: n log n, space: "1", n: numbers in sorted plus targets}
