name: Server Errors in Ranges
difficulty: easy
category: arrays-and-strings
topics: [arrays, prefix-sums]
aliases: [range count queries, count 5xx responses]
signature: "countErrors(codes: int[], queries: int[][]) -> int[]"
checker: exact
complexity: {time: n, space: n, n: responses plus queries}
bound:
  time: n + q
  space: n
  variables: {n: the number of responses, q: the number of queries}
  note: The output isn't counted.
limits: {python_skips: 0}
