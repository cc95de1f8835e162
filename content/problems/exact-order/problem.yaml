name: Exact Order
difficulty: easy
category: dynamic-programming
topics: [arrays, dynamic-programming, knapsack]
aliases: [pack sizes, unbounded knapsack, dp]
signature: "canFill(packs: int[], order: int) -> boolean"
checker: exact
complexity: {time: n, space: n, n: pack sizes times the order}
bound:
  time: n · T
  space: T
  variables: {n: the number of pack sizes, T: the number of bagels ordered}
