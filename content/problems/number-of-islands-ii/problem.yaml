name: Number of Islands II
difficulty: hard
category: trees-and-graphs
topics: [union-find, graphs, matrix]
aliases: [LeetCode 305, add land, dynamic connectivity, disjoint set]
signature: "numIslands2(m: int, n: int, positions: int[][]) -> list<int>"
checker: exact
complexity: {time: n, space: n, n: cells and positions}
limits: {python_skips: 0}
pictures:
  positions: {shape: cells, rows: m, columns: n, note: after the last step}
