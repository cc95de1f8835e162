clarifications:
  - question: How large is the room?
    answer: There are at most 8 rows of 8 seats. As a follow-up, there can be 2,000 rows.
    phrasings:
      - How many seats are in a row?
      - What are the dimensions of the grid?
  - question: Can a student sit directly behind another one?
    answer: Students can sit directly behind each other. Only the neighbors in the same row and the diagonal seats matter.
    phrasings:
      - Is the seat straight ahead a problem?
      - Can students see the paper in front of them?
  - question: Does a broken seat block the view?
    answer: A broken seat is just empty. It doesn't hide the papers behind it.
    phrasings:
      - Can students see across a broken seat?
      - Do broken seats separate students?
  - question: Do you need the seating plan?
    answer: Just return the number of students for now.
    phrasings:
      - Should I return who sits where?
      - Is the maximum enough?
  - question: Do I have to seat a fixed number of students?
    answer: Seat as many as you can. There are always enough students.
    phrasings:
      - How many students are there?
      - Is there a limit on the students?
hints:
  - Take a single row of three seats. Which seatings are possible?
  - Now add a second row behind it. Which of the earlier rows do you have to know to decide who can sit there?
  - Only the row directly in front matters. For each possible seating of that row, remember the maximum number of students so far. A row of 8 seats has at most 2⁸ = 256 seatings.
  - Use dynamic programming with bitmasks. Store each seating as the bits of an integer, and detect conflicts with shifts and a bitwise AND.
followUps:
  - question: What if the room has 40 rows and 40 columns?
    answer: Every conflict is between neighboring columns, so even and odd columns form a bipartite graph. By Kőnig's theorem, the maximum is the number of usable seats minus the size of a maximum matching. Hopcroft-Karp finds that quickly.
  - question: What if there are 16 columns?
    answer: Without neighbors, a row of 16 has only 2,584 seatings instead of 65,536. Or decide on one seat at a time and keep the last 17 seats as the state, which takes O(rows · columns · 2^columns) time.
  - question: How would you count the seatings that reach the maximum?
    answer: Store a count next to each maximum. If several seatings of the previous row are equally good, add up their counts.
signals:
  - Explains why one previous row is enough.
  - Finds conflicts with shifts instead of nested loops over seats.
  - Estimates the number of states before writing code.
