clarifications:
  - question: Are there duplicates?
    answer: Values may repeat, and each copy counts separately.
    phrasings:
      - Are the values unique?
      - Are there negative numbers?
  - question: Is k usually small?
    answer: It can be anything up to the length of the array. People often ask for the median.
    phrasings:
      - Can k be close to n?
      - Do we only need the top few?
  - question: Can I assume that the values are in random order?
    answer: They may be sorted, or all equal. As a follow-up, they may be arranged to hit the worst case of a fixed pivot.
    phrasings:
      - Are they shuffled?
      - Could they already be sorted?
  - question: Will you ask for several values of k on the same array?
    answer: Assume a single call. If you needed many ranks, sorting once would be better.
    phrasings:
      - Is this a one-off query?
      - Do you need other percentiles too?
  - question: Does all the data fit into memory?
    answer: You have the whole array in memory, with 1 to 100,000 values, or up to 200,000 in the follow-up. We can talk about a stream afterward.
    phrasings:
      - How big can it get?
      - Is it a stream?
      - Can it be empty?
hints:
  - Pick any value in the first example, say 40, and count the larger ones. What does that tell you about the second largest value?
  - Split the array into larger, equal, and smaller values. In which part is the k-th largest, and what can you throw away?
  - You only need to continue with one of the parts. If you move on to the smaller values, remember to reduce k by the number of values you threw away.
  - Use quickselect with a random pivot and a three-way partition. It takes O(n) expected time. A min-heap of size k also works, in O(n log k).
followUps:
  - question: The values arrive as a stream that's too long to store, and k is 100. What do you do?
    answer: Keep a min-heap with the 100 largest values so far. If a new value is larger than the smallest in the heap, replace that one. It takes O(log k) per value and O(k) space.
  - question: Can you guarantee linear time in the worst case?
    answer: Yes, with the median of medians as the pivot. At least 3/10 of the values are on each side, so the worst case is O(n), but with a larger constant. Libraries often use introselect instead, which switches algorithms after too many bad pivots.
  - question: The values are spread over 50 servers. How do you get the 99th percentile without collecting them all?
    answer: For an exact result, run a binary search on the value and ask every server for a count, which takes about 32 rounds. For an estimate, merge histograms or sketches such as t-digest. Don't average the percentiles of the servers; that's wrong.
signals:
  - Compares sorting, a heap, and quickselect before choosing one.
  - Knows when quickselect becomes quadratic, and prevents it.
  - Handles duplicates correctly.
