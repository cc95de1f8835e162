name: Count Words by Prefix
difficulty: easy
category: trees-and-graphs
topics: [trie, trees, strings]
aliases: [prefix tree, prefix counts, number of search results]
signature: "countByPrefix(words: string[], prefixes: string[]) -> int[]"
checker: exact
complexity: {time: n, space: n, n: strings in both arrays}
bound:
  time: S + T
  space: S
  variables: {S: the total length of the words, T: the total length of the prefixes}
  note: The output isn't counted.
limits: {python_skips: 0}
