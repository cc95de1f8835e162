name: Tickets or a Pass
difficulty: easy
category: dynamic-programming
topics: [arrays, dynamic-programming]
aliases: [bus fares, travel pass, dp]
signature: "minFare(fares: int[], passPrice: int, passDays: int) -> int"
checker: exact
complexity: {time: n, space: n, n: days}
bound:
  time: n
  space: n
  variables: {n: the number of days}
