name: All-Pairs Latency
difficulty: medium
category: trees-and-graphs
topics: [graphs, shortest-path, dynamic-programming, matrix]
aliases: [All-Pairs Shortest Paths, floyd-warshall, floyd, apsp, transitive closure]
signature: "allPairsLatency(regions: int, links: int[][], queries: int[][]) -> int[]"
checker: exact
complexity: {time: n^3, space: n^2, n: regions}
pictures:
  links: {shape: edges, directed: true, row: from to weight, nodes: regions}
