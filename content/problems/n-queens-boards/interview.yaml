clarifications:
  - question: Do mirrored or rotated boards count separately?
    answer: Two boards are different if any square differs, so return mirror images and rotations, too.
    phrasings:
      - Should I remove symmetric solutions?
      - Is a rotated board a new solution?
  - question: What should I return if there's no solution?
    answer: Return an empty list. That happens for n = 2 and n = 3.
    phrasings:
      - Is there always a solution?
      - What if the queens don't fit?
  - question: Does the order of the boards matter?
    answer: You can return the boards in any order. Within a board, list the rows from top to bottom.
    phrasings:
      - Do I have to sort the result?
      - Which board comes first?
  - question: Is exponential time okay?
    answer: It's expected, because the number of boards grows that fast. But don't finish boards that already have a conflict.
    phrasings:
      - Is there a polynomial solution?
      - How fast does it have to be?
hints:
  - Try a 4 × 4 board by hand. How many queens does each row get?
  - Place one queen per row, from top to bottom. When can you tell that a partial board is hopeless?
  - Skip a square if an earlier queen attacks it. What do all squares on one diagonal have in common? Look at row + column and row - column.
  - Use backtracking. Track the columns and both kinds of diagonals that are taken. Place a queen, fill the next row, and remove the queen again.
followUps:
  - question: What if you only need the number of boards?
    answer: Count instead of building strings. Three bitmasks can hold the attacked columns and diagonals, and a few bit operations give you all free squares of a row.
  - question: How can symmetry save time?
    answer: Only try the left half of the first row, and add the mirror image of each board that you find. If n is odd, search the middle column separately, without mirroring.
  - question: What if you need just one board for a million queens?
    answer: Backtracking is far too slow for that. There are explicit constructions for every n from 4 on, and a local search that moves attacked queens works well, too.
signals:
  - Places one queen per row instead of trying every square.
  - Identifies diagonals by row + column and row - column.
  - Undoes all three marks after each choice.
  - Stores a copy of each finished board.
