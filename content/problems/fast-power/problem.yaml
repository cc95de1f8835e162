name: Fast Power
difficulty: easy
category: recursion-and-backtracking
topics: [math, recursion, divide-and-conquer, bits]
aliases: [super pow, modpow, binary exponentiation, exponentiation by squaring]
similarTo: [LeetCode 372]
followUpTo: powx-n
signature: "modularPowers(queries: long[][]) -> int[]"
checker: exact
complexity: {time: n, space: "1", n: "queries, each of which costs at most 60 steps"}
limits: {without: [library-power]}
