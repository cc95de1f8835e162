name: Affordable Baskets
difficulty: easy
category: recursion-and-backtracking
topics: [recursion, backtracking]
aliases: [subsets within a budget, pruning, shopping]
signature: "affordableBaskets(prices: int[], budget: int) -> list<list<int>>"
checker: any-valid
complexity: {time: n, space: n, n: baskets in the answer}
bound:
  time: n · B
  space: n
  variables: {n: the number of items, B: the number of affordable baskets}
  note: The output isn't counted.
  also: {time: [n · 2ⁿ], space: [n · B, n · 2ⁿ]}
limits: {python_skips: 0}
