name: Longest Run of Consecutive Numbers
difficulty: medium
category: hash-tables
topics: [arrays, hash-set, union-find, sorting]
aliases: [Longest Consecutive Sequence, LeetCode 128, streak]
signature: "longestConsecutive(nums: int[]) -> int"
checker: exact
complexity: {time: n, space: n}
limits: {python_skips: 0, followUpWithout: [library-sort]}
