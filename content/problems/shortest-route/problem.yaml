name: Shortest Route
difficulty: medium
category: trees-and-graphs
topics: [graphs, shortest-path, heap, greedy]
aliases: ["Dijkstra's Shortest Path", dijkstra, sssp, path reconstruction, priority queue]
signature: "shortestRoute(nodes: int, edges: int[][], source: int, target: int) -> int[]"
checker: any-valid
complexity: {time: n log n, space: n, n: nodes plus edges}
pictures:
  edges: {shape: edges, directed: true, row: from to weight, nodes: nodes, marks: source target}
