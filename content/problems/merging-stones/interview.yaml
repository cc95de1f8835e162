clarifications:
  - question: How many piles are there?
    answer: There are 1 to 30 piles, or up to 240 in the follow-up. k is between 2 and 30, so it can be larger than the number of piles.
    phrasings:
      - Can it be empty?
      - How large can k get?
  - question: What if there's only one pile to begin with?
    answer: Then you're done, and the cost is 0 for any k.
    phrasings:
      - What does a single pile cost?
      - Can the input already be merged?
  - question: Can I merge the piles in any order?
    answer: At each step, you can choose any k adjacent piles.
    phrasings:
      - Do I have to go from left to right?
      - Which piles do I merge first?
  - question: Do you need the sequence of merges?
    answer: Just return the minimum cost.
    phrasings:
      - Should I return the steps?
      - Is the cost enough?
  - question: Does the total fit into 32 bits?
    answer: It stays below 2 · 10⁸, so it fits.
    phrasings:
      - Could the cost overflow?
      - How large can the cost get?
hints:
  - Each step replaces k piles with one. So how does the number of piles change, and for which numbers can you end up with exactly one?
  - Think about the last step. It merges k piles, and each of them came from a range of the original piles. What do you have to know about those ranges?
  - For each range, remember the minimum cost of merging it into as few piles as possible. Split off a first part that becomes a single pile. Which lengths can that part have?
  - Use interval dynamic programming. `cost[i][j]` is the minimum of `cost[i][mid] + cost[mid+1][j]`, where `mid` moves in steps of `k - 1`. If the whole range can become one pile, add its sum, which you get from prefix sums.
followUps:
  - question: What if you can merge any k piles, not just adjacent ones?
    answer: Then the greedy approach is optimal, as in Huffman coding. Always merge the k smallest piles, using a heap. First add empty piles until the number of piles minus 1 is divisible by k - 1. For k = 2, you don't need any.
  - question: Can you beat O(n³) for k = 2?
    answer: Yes. Knuth's optimization uses the fact that the best split of a range is between the best splits of the two ranges that are one pile shorter. That brings it down to O(n²). The Garsia–Wachs algorithm takes O(n log n).
  - question: How would you return the sequence of merges?
    answer: Store the best split of each range. Then go through the splits recursively, and output a merge after the merges of its parts.
signals:
  - Checks up front whether merging into one pile is possible.
  - Finds a counterexample to always merging the cheapest piles.
  - Can say what cost[i][j] means if the range can't become a single pile.
  - Uses prefix sums for the cost of a merge.
