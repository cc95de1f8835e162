name: Fewest Batches
difficulty: easy
category: arrays-and-strings
topics: [arrays, greedy]
aliases: [split an array under a sum limit, batch messages in order]
signature: "fewestBatches(sizes: int[], limit: int) -> int"
checker: exact
complexity: {time: n, space: "1", n: messages}
bound:
  time: n
  space: 1
  variables: {n: the number of messages}
limits: {python_skips: 0}
