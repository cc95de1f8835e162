name: Climbing Stairs
difficulty: easy
category: dynamic-programming
topics: [math, dynamic-programming]
aliases: [LeetCode 70, staircase, fibonacci, dp]
signature: "countWays(stages: int) -> int"
knownAs: climbStairs
checker: any-valid
complexity: {time: n, space: "1", n: stages}
