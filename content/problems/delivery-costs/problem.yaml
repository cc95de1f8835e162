name: Delivery Costs
difficulty: easy
category: trees-and-graphs
topics: [graphs, shortest-path, heap]
aliases: [dijkstra, single-source shortest paths, tolls]
signature: "deliveryCosts(n: int, roads: int[][], start: int) -> int[]"
checker: exact
complexity: {time: n log n, space: n, n: towns plus roads}
bound:
  time: V + E log E
  space: V + E
  variables: {V: the number of towns, E: the number of roads}
  also: {time: [(V + E) log V, V + E log V, E log V, E log E]}
limits: {python_skips: 0}
pictures:
  roads: {shape: edges, directed: true, row: from to weight, nodes: n, marks: start}
