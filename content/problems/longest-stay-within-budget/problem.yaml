name: Longest Stay Within a Budget
difficulty: easy
category: arrays-and-strings
topics: [arrays, sliding-window]
aliases: [longest subarray with sum at most k, hotel nights]
signature: "longestStay(prices: int[], budget: int) -> int"
checker: exact
complexity: {time: n, space: "1", n: nights}
bound:
  time: n
  space: 1
  variables: {n: the number of nights}
limits: {python_skips: 0}
