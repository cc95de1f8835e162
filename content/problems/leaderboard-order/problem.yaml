name: Leaderboard Order
difficulty: easy
category: sorting-and-searching
topics: [arrays, sorting]
aliases: [contest standings, sort indices, comparator with a tiebreak]
signature: "leaderboard(points: int[], seconds: int[]) -> int[]"
checker: exact
complexity: {time: n log n, space: n, n: players}
bound:
  time: n log n
  space: n
  variables: {n: the number of players}
limits: {python_skips: 0}
