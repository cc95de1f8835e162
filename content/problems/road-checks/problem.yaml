name: Road Checks
difficulty: easy
category: trees-and-graphs
topics: [graphs, union-find]
aliases: [connectivity queries, incremental connectivity, roads, dsu, disjoint set]
signature: "answerChecks(n: int, events: int[][]) -> list<boolean>"
checker: exact
complexity: {time: n, space: n, n: towns plus events}
bound:
  time: n + m · α(n)
  space: n
  variables: {n: the number of towns, m: the number of events}
  note: The output isn't counted, and α is the inverse Ackermann function, which is at most 4 in practice.
  also: {time: [n + m, (n + m) · α(n)]}
limits: {python_skips: 0}
