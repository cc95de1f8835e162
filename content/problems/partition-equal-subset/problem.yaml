name: Partition into Equal Sums
difficulty: medium
category: dynamic-programming
topics: [arrays, dynamic-programming, knapsack]
aliases: [Partition Equal Subset Sum, LeetCode 416, subset sum, 0/1 knapsack, bitset, dp]
signature: "canPartition(nums: int[]) -> boolean"
checker: exact
complexity: {time: n, space: n, n: numbers times half their sum}
limits: {python_skips: 2}
