name: Number of Connected Components in an Undirected Graph
difficulty: easy
category: trees-and-graphs
topics: [graphs, union-find, depth-first-search, breadth-first-search]
aliases: [LeetCode 323, provinces, dsu, disjoint set, dfs, bfs, connected components]
similarTo: [LeetCode 547]
signature: "countComponents(n: int, edges: int[][]) -> int"
knownAs: connectedComponents
checker: exact
complexity: {time: n, space: n, n: nodes plus edges}
pictures:
  edges: {shape: edges, directed: false, row: from to, nodes: n}
