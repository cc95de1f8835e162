name: Letters Before the Typo
difficulty: easy
category: trees-and-graphs
topics: [trie, trees, strings]
aliases: [spell checker, prefix tree, longest known prefix]
signature: "lettersBeforeTypo(words: string[], typed: string[]) -> int[]"
checker: exact
complexity: {time: n, space: n, n: strings in both arrays}
bound:
  time: S + T
  space: S
  variables: {S: the total length of the words, T: the total length of the typed strings}
  note: The output isn't counted.
limits: {python_skips: 0}
