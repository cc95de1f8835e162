name: Graph Valid Tree
difficulty: medium
category: trees-and-graphs
topics: [graphs, union-find, depth-first-search, breadth-first-search]
aliases: [LeetCode 261, is tree, connected and acyclic, cycle detection, dsu, dfs, bfs]
signature: "validTree(n: int, edges: int[][]) -> boolean"
checker: exact
complexity: {time: n, space: n, n: nodes}
pictures:
  edges: {shape: edges, directed: false, row: from to, nodes: n}
