clarifications:
  - question: Is there always a charger?
    answer: There can be any number of chargers, including none. Return -1 if the robot can't reach one.
    phrasings:
      - How many chargers are there?
      - What if every charger is blocked?
  - question: Can the robot start on a charger?
    answer: It can start on a charger, which takes 0 steps. It never starts on a shelf.
    phrasings:
      - Can the start be blocked?
      - Does the first cell count as a step?
  - question: Can the robot move diagonally?
    answer: It moves only up, down, left, or right, and stays inside the grid.
    phrasings:
      - Which moves are allowed?
      - Can it leave the grid?
  - question: Do all rows have the same length?
    answer: The grid is a rectangle, with at least one cell.
    phrasings:
      - Is the grid square?
      - Can the grid be empty?
hints:
  - In the first example, which cells can the robot reach in one step? Which in two, and which in three?
  - If you visit the cells in that order, what do you know about the first charger that you find?
  - Keep the cells that you've found but haven't explored. Should you continue with the newest one or the oldest?
  - Use breadth-first search. Keep a queue of cells with their steps, mark each cell as you add it, and return as soon as you remove a charger.
followUps:
  - question: What if there are hundreds of robots, in different cells?
    answer: Search once, with all chargers in the queue at the start. That gives every cell its distance to the nearest charger, and each robot looks up its own cell.
  - question: What if some cells take longer to cross than others?
    answer: The path with the fewest steps may no longer be the fastest. Use Dijkstra's algorithm, which replaces the queue with a heap ordered by time.
signals:
  - Explains why the first charger to leave the queue is the nearest.
  - Marks a cell when it enters the queue.
  - Handles a start on a charger, and a grid without a reachable charger.
