name: Non-overlapping Intervals
difficulty: medium
category: arrays-and-strings
topics: [arrays, intervals, sorting, greedy]
aliases: [LeetCode 435, erase overlap intervals, activity selection, interval scheduling, earliest end]
signature: "eraseOverlapIntervals(intervals: int[][]) -> int"
checker: exact
complexity: {time: n log n, space: n, n: intervals}
pictures:
  intervals: {shape: intervals, ends: half-open}
