name: Permutations
difficulty: medium
category: recursion-and-backtracking
topics: [recursion, backtracking, arrays]
aliases: [LeetCode 46, permute, all orders, arrangements, dfs]
signature: "permute(nums: int[]) -> list<list<int>>"
checker: unordered
complexity: {time: n, space: n, n: numbers in the answer}
limits: {python_skips: 0}
