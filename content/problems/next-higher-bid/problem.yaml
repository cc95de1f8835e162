name: Next Higher Bid
difficulty: easy
category: stacks-and-queues
topics: [monotonic-stack, stack, arrays]
aliases: [next greater element, first larger value to the right]
signature: "nextHigher(bids: int[]) -> int[]"
checker: exact
complexity: {time: n, space: n, n: bids}
bound:
  time: n
  space: n
  variables: {n: the number of bids}
limits: {python_skips: 0}
