clarifications:
  - question: Can a value appear more than once?
    answer: Values can repeat within a row, but never in two different rows.
    phrasings:
      - Are there duplicates?
      - Are all values distinct?
  - question: Can the target be outside the range of the matrix?
    answer: It can be smaller or larger than all values. It's between -10,000 and 10,000, or any 32-bit integer in the follow-up.
    phrasings:
      - What values can the target have?
      - Is the target always between the first and the last value?
  - question: Can I read a whole row at once?
    answer: You read one value at a time, and each read counts.
    phrasings:
      - Does reading a row count as a single access?
      - How do you count the reads?
  - question: Will you search the same matrix many times?
    answer: Assume a single search, so copying the matrix into another data structure doesn't pay off.
    phrasings:
      - Can I preprocess the matrix?
      - Is it worth building a hash set?
hints:
  - Write the rows of the first example one after the other. What do you notice?
  - They form one sorted array. How would you search it if it really were an array?
  - You don't have to build that array. Which row and which column hold its element at index i?
  - Use binary search over the indices from 0 to rows × columns. Element i is in row i / columns and column i % columns.
followUps:
  - question: The rows and the columns are sorted, but a row may start with a smaller value than the previous one ended with. What now?
    answer: Start in the top right corner. If the value is larger than the target, move left, because everything below it is larger too. If it's smaller, move down. Each step rules out a row or a column, so it takes O(rows + columns) time.
  - question: Each row is on a different server. How do you keep the number of requests low?
    answer: Store the first value of each row locally. Then a binary search over these values tells you the only row that can contain the target, and one request is enough.
signals:
  - Sees that the rows form one sorted sequence.
  - Computes the row and the column with the number of columns, not the number of rows.
  - Tests a single row, a single column, and a target outside the range.
