name: Stepping Stones
difficulty: easy
category: dynamic-programming
topics: [arrays, dynamic-programming]
aliases: [cross the river, two jump lengths, memoization, dp]
signature: "canCross(river: int[], shortJump: int, longJump: int) -> boolean"
checker: exact
complexity: {time: n, space: n, n: positions}
bound:
  time: n
  space: n
  variables: {n: the length of `river`}
