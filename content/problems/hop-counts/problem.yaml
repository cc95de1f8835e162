name: Hop Counts
difficulty: easy
category: trees-and-graphs
topics: [graphs, breadth-first-search]
aliases: [distances in an unweighted graph, degrees of separation, routers, bfs]
signature: "hopCounts(n: int, links: int[][], source: int) -> int[]"
checker: exact
complexity: {time: n, space: n, n: routers plus links}
bound:
  time: V + E
  space: V + E
  variables: {V: the number of routers, E: the number of links}
limits: {python_skips: 0}
pictures:
  links: {shape: edges, directed: false, row: from to, nodes: n, marks: source}
