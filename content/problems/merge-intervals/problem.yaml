name: Merge Intervals
difficulty: medium
category: arrays-and-strings
topics: [arrays, intervals, sorting]
aliases: [LeetCode 56, overlapping intervals, sweep line]
signature: "mergeIntervals(windows: int[][]) -> int[][]"
knownAs: merge
checker: unordered
complexity: {time: n log n, space: n}
