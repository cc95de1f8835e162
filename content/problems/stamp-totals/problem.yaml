name: Stamp Totals
difficulty: easy
category: dynamic-programming
topics: [arrays, dynamic-programming, knapsack]
aliases: [distinct subset sums, postage, 0/1 knapsack, dp]
signature: "countTotals(stamps: int[]) -> int"
checker: exact
complexity: {time: n^2, space: n, n: stamps}
bound:
  time: n · S
  space: S
  variables: {n: the number of stamps, S: the sum of their values}
limits: {python_skips: 0}
