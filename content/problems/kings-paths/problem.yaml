name: King's Paths
difficulty: easy
category: dynamic-programming
topics: [matrix, dynamic-programming]
aliases: [grid paths with diagonal moves, Delannoy numbers, dp]
signature: "countPaths(rows: int, cols: int) -> long"
checker: exact
complexity: {time: n^2, space: n, n: rows of a square board}
bound:
  time: r · c
  space: c
  variables: {r: the number of rows, c: the number of columns}
  also: {space: ["min(r, c)", r]}
limits: {python_skips: 0}
