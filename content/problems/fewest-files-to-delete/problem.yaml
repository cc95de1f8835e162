name: Fewest Files to Delete
difficulty: easy
category: sorting-and-searching
topics: [arrays, greedy, sorting]
aliases: [free disk space, fewest elements that reach a sum]
signature: "fewestDeletions(sizes: int[], needed: int) -> int"
checker: exact
complexity: {time: n log n, space: n, n: files}
bound:
  time: n log n
  space: n
  variables: {n: the number of files}
  note: Only the sort needs extra space.
  also: {space: [log n]}
limits: {python_skips: 0}
