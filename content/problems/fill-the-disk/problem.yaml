name: Fill the Disk
difficulty: easy
category: dynamic-programming
topics: [arrays, dynamic-programming, knapsack]
aliases: [largest subset sum within a limit, 0/1 knapsack, dp]
signature: "fillDisk(sizes: int[], capacity: int) -> int"
checker: exact
complexity: {time: n, space: n, n: files times capacity}
bound:
  time: n · C
  space: C
  variables: {n: the number of files, C: the capacity}
