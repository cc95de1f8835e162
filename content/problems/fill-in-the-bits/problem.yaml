name: Fill in the Bits
difficulty: easy
category: recursion-and-backtracking
topics: [strings, recursion, backtracking]
aliases: [binary strings from a pattern, wildcards, question marks]
signature: "fillBits(pattern: string) -> list<string>"
checker: unordered
complexity: {time: n, space: n, n: characters in the answer}
bound:
  time: n · 2ᵏ
  space: n
  variables: {n: the length of the pattern, k: the number of question marks}
  note: The output isn't counted.
  also: {time: [n · 2ⁿ], space: [n · 2ᵏ]}
limits: {python_skips: 0}
