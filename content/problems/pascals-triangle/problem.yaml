name: Pascal's Triangle
difficulty: easy
category: dynamic-programming
topics: [dynamic-programming, arrays, math]
aliases: [LeetCode 118, binomial coefficients, n choose k, dp]
signature: "generate(numRows: int) -> list<list<int>>"
checker: exact
complexity: {time: n^2, space: n^2, n: rows}
limits: {python_skips: 0}
pictures:
  answer: {shape: grid}
