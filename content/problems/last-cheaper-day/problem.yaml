name: Last Cheaper Day
difficulty: easy
category: stacks-and-queues
topics: [monotonic-stack, stack, arrays]
aliases: [previous smaller element, nearest smaller value to the left]
signature: "lastCheaperDay(prices: int[]) -> int[]"
checker: exact
complexity: {time: n, space: n, n: days}
bound:
  time: n
  space: n
  variables: {n: the number of days}
limits: {python_skips: 0}
