name: Largest Team
difficulty: easy
category: trees-and-graphs
topics: [graphs, union-find]
aliases: [largest component after each edge, group sizes, dsu, disjoint set]
signature: "largestTeams(n: int, merges: int[][]) -> int[]"
checker: exact
complexity: {time: n, space: n, n: people plus merges}
bound:
  time: n + m · α(n)
  space: n
  variables: {n: the number of people, m: the number of merges}
  note: The output isn't counted, and α is the inverse Ackermann function, which is at most 4 in practice.
  also: {time: [n + m, (n + m) · α(n)]}
limits: {python_skips: 0}
pictures:
  merges: {shape: edges, directed: false, row: from to, nodes: n}
