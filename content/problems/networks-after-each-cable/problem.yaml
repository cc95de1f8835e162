name: Networks After Each Cable
difficulty: easy
category: trees-and-graphs
topics: [graphs, union-find]
aliases: [count components as edges arrive, dsu, disjoint set]
signature: "countNetworks(n: int, cables: int[][]) -> int[]"
checker: exact
complexity: {time: n, space: n, n: computers plus cables}
bound:
  time: n + m · α(n)
  space: n
  variables: {n: the number of computers, m: the number of cables}
  note: The output isn't counted, and α is the inverse Ackermann function, which is at most 4 in practice.
  also: {time: [n + m, (n + m) · α(n)]}
limits: {python_skips: 0}
pictures:
  cables: {shape: edges, directed: false, row: from to, nodes: n}
