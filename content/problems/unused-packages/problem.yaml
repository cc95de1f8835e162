name: Unused Packages
difficulty: easy
category: trees-and-graphs
topics: [graphs, topological-sort]
aliases: [autoremove, reference counting, toposort, kahn]
signature: "countRemoved(n: int, dependencies: int[][], pinned: int[]) -> int"
checker: exact
complexity: {time: n, space: n, n: packages plus dependencies}
bound:
  time: V + E
  space: V + E
  variables: {V: the number of packages, E: the number of dependencies}
limits: {python_skips: 0}
pictures:
  dependencies: {shape: edges, directed: true, row: from to, nodes: n, note: arrows lead from a package to those that it requires}
