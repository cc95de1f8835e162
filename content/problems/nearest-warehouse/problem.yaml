name: Nearest Warehouse
difficulty: easy
category: trees-and-graphs
topics: [graphs, shortest-path, heap]
aliases: [multi-source dijkstra, closest facility]
signature: "nearestWarehouse(n: int, roads: int[][], warehouses: int[]) -> int[]"
checker: exact
complexity: {time: n log n, space: n, n: towns plus roads}
bound:
  time: (V + E) log V
  space: V + E
  variables: {V: the number of towns, E: the number of roads}
  also: {time: [(V + E) log (V + E), V + E log V, E log V, E log E]}
limits: {python_skips: 0}
pictures:
  roads: {shape: edges, directed: false, row: from to weight, nodes: n}
