name: Matching Digits
difficulty: easy
category: dynamic-programming
topics: [strings, dynamic-programming]
aliases: [common subsequence with the largest sum, weighted lcs, dp]
signature: "maxMatchingSum(first: string, second: string) -> int"
checker: exact
complexity: {time: n^2, space: n, n: digits of each string}
bound:
  time: m · n
  space: n
  variables: {m: the length of `first`, n: the length of `second`}
  also: {space: ["min(m, n)", m]}
