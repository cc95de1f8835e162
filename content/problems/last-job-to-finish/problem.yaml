name: Last Job to Finish
difficulty: easy
category: stacks-and-queues
topics: [arrays, heap]
aliases: [worker pool, checkout lanes, min heap, priority queue]
signature: "finishTime(durations: int[], k: int) -> int"
checker: exact
complexity: {time: n log n, space: n, n: jobs}
bound:
  time: n log k
  space: k
  variables: {n: the number of jobs, k: the number of workers}
limits: {python_skips: 0}
