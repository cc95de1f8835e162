name: Changes That Cancel Out
difficulty: easy
category: hash-tables
topics: [arrays, prefix-sums, hash-set]
aliases: [subarray with zero sum, repeated balance]
signature: "cancelsOut(changes: int[]) -> boolean"
checker: exact
complexity: {time: n, space: n, n: changes}
bound:
  time: n
  space: n
  case: average
  variables: {n: the number of changes}
limits: {python_skips: 0}
