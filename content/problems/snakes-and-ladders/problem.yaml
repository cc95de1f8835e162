name: Snakes and Ladders
difficulty: medium
category: trees-and-graphs
topics: [breadth-first-search, graphs, matrix]
aliases: [LeetCode 909, chutes and ladders, fewest dice rolls, bfs]
signature: "snakesAndLadders(board: int[][]) -> int"
checker: exact
complexity: {time: n, space: n, n: squares}
pictures:
  board: {shape: grid}
