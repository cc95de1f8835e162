name: Find if Path Exists in Graph
difficulty: easy
category: trees-and-graphs
topics: [graphs, depth-first-search, breadth-first-search]
aliases: [LeetCode 1971, reachability, valid path, dfs]
signature: "validPath(n: int, edges: int[][], source: int, destination: int) -> boolean"
checker: exact
complexity: {time: n, space: n, n: nodes plus edges}
bound:
  time: V + E
  space: V + E
  variables: {V: the number of nodes, E: the number of edges}
  also: {time: [V + E · α(V), (V + E) · α(V)], space: [V]}
limits: {python_skips: 0}
pictures:
  edges: {shape: edges, directed: false, row: from to, nodes: n, marks: source destination}
