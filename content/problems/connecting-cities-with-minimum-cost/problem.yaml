name: Connecting Cities With Minimum Cost
difficulty: medium
category: trees-and-graphs
topics: [graphs, minimum-spanning-tree, union-find, greedy, heap, sorting]
aliases: [LeetCode 1135, mst, kruskal, prim]
signature: "minimumCost(n: int, connections: int[][]) -> int"
checker: exact
complexity: {time: n log n, space: n, n: cities plus connections}
pictures:
  connections: {shape: edges, directed: false, row: from to weight, nodes: n, first: 1}
