name: Nearest Charger
difficulty: easy
category: trees-and-graphs
topics: [matrix, graphs, breadth-first-search]
aliases: [maze, nearest target, robot, bfs]
signature: "stepsToCharger(grid: string[]) -> int"
checker: exact
complexity: {time: n, space: n, n: cells}
bound:
  time: n
  space: n
  variables: {n: the number of cells}
limits: {python_skips: 0}
pictures:
  grid: {shape: grid, shade: "#"}
