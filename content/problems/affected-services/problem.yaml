name: Affected Services
difficulty: easy
category: trees-and-graphs
topics: [graphs, depth-first-search]
aliases: [blast radius, reverse reachability, dependents, dfs]
signature: "countAffected(n: int, calls: int[][], broken: int) -> int"
checker: exact
complexity: {time: n, space: n, n: services plus calls}
bound:
  time: V + E
  space: V + E
  variables: {V: the number of services, E: the number of calls}
limits: {python_skips: 0}
pictures:
  calls: {shape: edges, directed: true, row: from to, nodes: n, marks: broken, note: arrows lead from a service to the one that it calls}
