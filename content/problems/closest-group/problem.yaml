name: Closest Group of Players
difficulty: easy
category: sorting-and-searching
topics: [arrays, sorting]
aliases: [matchmaking, smallest spread, k values with the smallest range]
signature: "smallestSpread(ratings: int[], k: int) -> int"
checker: exact
complexity: {time: n log n, space: n, n: players}
bound:
  time: n log n
  space: n
  variables: {n: the number of players}
  note: Only the sort needs extra space.
  also: {space: [log n]}
limits: {python_skips: 0}
