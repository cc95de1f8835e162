name: Longest Dialing Code
difficulty: easy
category: trees-and-graphs
topics: [trie, trees, strings]
aliases: [longest prefix match, prefix tree, routing table, phone numbers]
signature: "longestCodes(codes: string[], numbers: string[]) -> string[]"
checker: exact
complexity: {time: n, space: n, n: strings in both arrays}
bound:
  time: S + T
  space: S
  variables: {S: the total length of the codes, T: the total length of the phone numbers}
  note: The output isn't counted.
limits: {python_skips: 0}
