name: Color the Tiles
difficulty: easy
category: recursion-and-backtracking
topics: [strings, recursion, backtracking]
aliases: [no equal neighbors, three colors, list all colorings]
signature: "colorTiles(tiles: string) -> list<string>"
checker: unordered
complexity: {time: n, space: n, n: characters in the answer}
bound:
  time: n · R
  space: n
  variables: {n: the number of tiles, R: the number of valid rows}
  note: The output isn't counted.
  also: {time: [n · 2ⁿ], space: [n · R, n · 2ⁿ]}
limits: {python_skips: 0}
