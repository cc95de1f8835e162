name: Detect Squares
difficulty: medium
category: hash-tables
topics: [hash-map, design]
aliases: [LeetCode 2013, count squares, axis-aligned squares]
class: DetectSquares
knownAs: {DetectSquares: CountSquares}
constructor: ""
methods: ["add(point: int[])", "count(point: int[]) -> int"]
checker: exact
complexity: {time: n^2, space: n, n: calls}
limits: {python_skips: 0}
