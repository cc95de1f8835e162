name: All Paths from Source to Target
difficulty: medium
category: recursion-and-backtracking
topics: [backtracking, graphs, depth-first-search]
aliases: [LeetCode 797, dag, enumerate paths]
signature: "allPathsSourceTarget(graph: int[][]) -> list<list<int>>"
checker: unordered
complexity: {time: 2^n, space: n, n: nodes}
limits: {python_skips: 0}
pictures:
  graph: {shape: adjacency-list, directed: true}
