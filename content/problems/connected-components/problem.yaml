name: Connected Components
difficulty: easy
category: trees-and-graphs
topics: [graphs, union-find, depth-first-search, breadth-first-search]
aliases: [Number of Connected Components in an Undirected Graph, LeetCode 323, provinces, dsu, disjoint set, dfs, bfs]
similarTo: [LeetCode 547]
signature: "connectedComponents(accounts: int, links: int[][]) -> int"
knownAs: countComponents
checker: exact
complexity: {time: n, space: n, n: accounts plus links}
