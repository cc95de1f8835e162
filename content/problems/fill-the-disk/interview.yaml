clarifications:
  - question: Can I copy a file twice?
    answer: You can copy each file at most once. Different files can have the same size, though.
    phrasings: ["Can sizes repeat?", "Can I reuse a file?"]
  - question: Do I have to fill the disk exactly?
    answer: The total can be anything up to and including the capacity.
    phrasings: ["Can I leave space unused?", "Can the total equal the capacity?"]
  - question: What if no file fits?
    answer: If no file fits, return 0.
    phrasings: ["Can a file be larger than the disk?", "Can I copy nothing?"]
  - question: Do the files have to be next to each other in the array?
    answer: You can pick any of the files, and the array isn't sorted.
    phrasings: ["Is it a subarray?", "Are the sizes sorted?"]
hints:
  - Try starting with the largest file in the first example, and with the smallest in the second. What goes wrong?
  - Decide on one file at a time. What do you need to know about your earlier decisions?
  - Let best[room] be the most you can fit into that much room with the files so far. How can one more file improve it?
  - This is a 0/1 knapsack in which a file's size is both its weight and its value. For each file, loop from the capacity downward, and compare best[room] with size + best[room - size].
followUps:
  - question: What if you could copy each file any number of times?
    answer: Loop upward instead of downward. Then an entry can build on one that already includes the same file.
  - question: What if there are only 20 files, but the capacity is a billion?
    answer: The table would be too large, but there are only about a million subsets. Try them all with backtracking.
signals:
  - Finds a counterexample to taking the largest or smallest file first.
  - Sees that a file's size is both its weight and its value.
  - Explains why the inner loop runs downward.
