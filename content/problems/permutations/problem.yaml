name: Permutations with Duplicates
difficulty: medium
category: recursion-and-backtracking
topics: [recursion, backtracking, sorting]
aliases: [Permutations II, LeetCode 47, unique permutations, dfs]
followUpTo: distinct-permutations
signature: "permutations(nums: int[]) -> list<list<int>>"
knownAs: permuteUnique
checker: unordered
complexity: {time: n, space: n, n: numbers in the answer}
limits: {python_skips: 0}
