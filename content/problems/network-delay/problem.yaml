name: Network Delay
difficulty: medium
category: trees-and-graphs
topics: [graphs, shortest-path, heap, greedy]
aliases: [Network Delay Time, LeetCode 743, dijkstra, sssp, priority queue]
signature: "networkDelay(nodes: int, links: int[][], source: int) -> long"
checker: exact
complexity: {time: n log n, space: n, usual: n^2, n: nodes plus links}
