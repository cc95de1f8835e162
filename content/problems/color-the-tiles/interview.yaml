clarifications:
  - question: Can two painted neighbors already have the same color?
    answer: Painted neighbors always differ, so there's at least one valid row.
    phrasings: ["Is there always a solution?", "What if the input already breaks the rule?"]
  - question: Are the first and last tiles neighbors?
    answer: The row doesn't wrap around, so its two ends can have the same color.
    phrasings: ["Is the row circular?", "Can the ends match?"]
  - question: Do I have to use all three colors?
    answer: A row can use any of the colors, as often as you like.
    phrasings: ["Is there a limit on each color?", "Can I use a color more than once?"]
  - question: What if no tile is blank?
    answer: Return a list with just that row.
    phrasings: ["Is there always a question mark?", "What if everything is already painted?"]
hints:
  - Paint "r??b" from left to right. Which colors can the second tile have? What does each one leave for the third?
  - Once two neighbors match, nothing that you paint later can fix the row. How early can you notice that?
  - Give a blank tile three options and a painted tile one. Is it enough to compare each option with the tile on its left?
  - Use backtracking with pruning. At each position, skip any option that equals the last color in the path, even for a painted tile. Record the path when it covers the whole row.
followUps:
  - question: What if the tiles form a circle?
    answer: With two or more tiles, also compare the last color with the first before you record a row.
  - question: What if you only need the number of rows?
    answer: Go from left to right, and keep the number of valid rows that end in each color. That takes O(n) time.
signals:
  - Rejects a color as soon as it matches its left neighbor, instead of filtering finished rows.
  - Applies the rule to painted tiles as well as blank ones.
  - Tests a single tile, and a blank tile between two painted ones.
