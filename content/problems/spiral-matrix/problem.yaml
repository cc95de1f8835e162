name: Spiral Matrix
difficulty: medium
category: arrays-and-strings
topics: [arrays, matrix]
aliases: [LeetCode 54, spiral order, clockwise, layers, simulation]
signature: "spiralOrder(matrix: int[][]) -> list<int>"
checker: exact
complexity: {time: n, space: "1", n: elements}
pictures:
  matrix: {shape: grid}
