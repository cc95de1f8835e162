name: Split the Pile
difficulty: easy
category: dynamic-programming
topics: [recursion, dynamic-programming]
aliases: [split boxes into thirds, memoization, dp]
signature: "countPiles(boxes: long, limit: int) -> long"
checker: exact
complexity: {time: n^2, space: n^2, n: digits in the number of boxes}
bound:
  time: log² n
  space: log² n
  variables: {n: the number of boxes}
