clarifications:
  - question: Can the king move up or left?
    answer: This king has only three moves, which are right, down, and diagonally down and to the right.
    phrasings: ["Does it move in all eight directions?", "Which diagonals are allowed?"]
  - question: Do only the shortest paths count?
    answer: Every path counts, however many moves it has.
    phrasings: ["Can paths have different lengths?", "Is a diagonal move different from going right and then down?"]
  - question: Are any cells blocked?
    answer: The board is empty, so the king can visit any cell.
    phrasings: ["Are there obstacles?", "Are there other pieces?"]
  - question: Do I need a modulus?
    answer: Return the exact count. It's less than 50 trillion, so it fits in a 64-bit integer.
    phrasings: ["Can the result overflow?", "Do I need a long?"]
hints:
  - Draw a board with 2 rows and 3 columns. Write the number of paths to each cell in that cell.
  - From which cells can the king reach the bottom-right cell in one move?
  - If you know the number of paths to each of those cells, how do you combine them? How many paths lead to a cell in the top row or the left column?
  - Use dynamic programming. The top row and the left column hold 1. Every other cell is the sum of the cells above it, to its left, and diagonally above and to the left. You only need to keep the previous row.
followUps:
  - question: What if some cells are blocked?
    answer: A blocked cell has 0 paths. In the top row and the left column, so does every cell after it.
  - question: Can you do it with a single array?
    answer: Update the row in place, from left to right. Save each entry in a variable before you overwrite it, because it's the next cell's diagonal neighbor.
signals:
  - Finds the recurrence by asking about the last move.
  - Explains why the top row and the left column hold 1.
  - Uses 64-bit integers for the counts.
