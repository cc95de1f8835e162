clarifications:
  - question: How many walls are there?
    answer: There are 2 to 100,000 walls, or up to 200,000 in the follow-up. Their heights range from 0 to 10,000.
    phrasings:
      - Can it be empty?
      - Can a height be zero or negative?
      - How high are the walls?
  - question: Could the result overflow a 32-bit integer?
    answer: The result is below 2,000,000,000, so it fits into 32 bits.
    phrasings:
      - Do I need a long?
      - How large can the area get?
  - question: Should I return the two walls as well?
    answer: Just return the amount of water.
    phrasings:
      - Do you need the indices?
      - Is the area enough?
  - question: Do the walls have a thickness?
    answer: The walls have no thickness. The distance is the difference of their indices.
    phrasings:
      - Do I subtract the width of the walls?
      - How do I measure the distance?
  - question: Can I tilt the container?
    answer: The water is level, so it can't rise above the lower wall.
    phrasings:
      - Is the water always level?
      - Can water stand above the lower wall?
hints:
  - Start with the widest pair, the first and the last wall. How much water does it hold in the first example?
  - Every other pair is narrower. So what does it need to hold more?
  - Suppose the left wall is the lower one. Can it hold more with any other wall?
  - Use two pointers, one at each end. After each pair, move the pointer at the lower wall inward, because that wall has already had its best partner.
followUps:
  - question: What do you do if both walls have the same height?
    answer: Move either pointer, or both. A better pair farther inside needs two higher walls, so neither of these can be part of it.
  - question: The walls are at arbitrary positions, sorted from left to right. What changes?
    answer: "Only the distance: subtract the positions instead of the indices. Pairs farther inside are still narrower, so the argument holds."
  - question: What if all walls stay in place and it rains?
    answer: That's a different problem. Above each position, the water rises to the lower of the highest walls on its left and right. Two pointers solve that in O(n) time too.
signals:
  - Proves that the lower wall can be discarded, instead of just claiming it.
  - Multiplies in 64 bits.
  - Doesn't confuse the problem with Trapping Rain Water.
