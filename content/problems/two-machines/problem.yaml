name: Two Machines
difficulty: easy
category: dynamic-programming
topics: [arrays, dynamic-programming]
aliases: [switching cost, assembly line scheduling, dp]
signature: "minTime(first: int[], second: int[], moveTime: int) -> int"
checker: exact
complexity: {time: n, space: "1", n: steps}
bound:
  time: n
  space: 1
  variables: {n: the number of steps}
