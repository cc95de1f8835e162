clarifications:
  - question: Does each disk need the same number of partitions?
    phrasings:
      - Do both halves have to be equally long?
      - Is it only the sum that matters?
    answer: Only the sums have to match. The number of partitions can differ.
  - question: Do the partitions on a disk have to be adjacent in the array?
    phrasings:
      - Does the order matter?
      - Do I cut the array in two?
    answer: Any partition can go to either disk, whatever its position.
  - question: Can one disk stay empty?
    phrasings:
      - What if there's only one partition?
      - Is an empty subset allowed?
    answer: All sizes are positive, so an empty disk never matches. With a single partition, return false.
  - question: Should I return the distribution, too?
    phrasings:
      - Do you want to know which partition goes where?
      - Is true or false enough?
    answer: Just return true or false.
  - question: How much extra memory can I use?
    phrasings:
      - Does it have to be constant space?
      - Can I store intermediate results?
    answer: You can use extra memory, but there isn't enough to store every subset.
hints:
  - Add up the sizes in the second example. How much would each disk have to hold? When can you return false right away?
  - So you only have to fill one disk. What's the question you need to answer about it?
  - There are up to 2²⁰⁰ subsets, but their sums are at most 20,000. If two subsets have the same sum, do you need to remember both?
  - It's the subset sum problem, a special case of 0/1 knapsack. Use dynamic programming. reachable[s] says whether some of the numbers so far add up to s. For each number, update the sums from high to low.
followUps:
  - question: How would you return which partition goes where?
    answer: For each sum, store the partition that first made it reachable. Then walk back from half the total, subtracting the stored partition each time.
  - question: If an equal split isn't possible, how close can you get?
    answer: Fill the same table, and take the largest reachable sum up to half the total. The difference between the disks is the total minus twice that sum.
  - question: What if there are many disks?
    answer: The table needs one more dimension per disk, so that quickly becomes hopeless, and the problem is NP-hard. In practice, place the largest partition first, always on the emptiest disk. The fullest disk then holds at most 4/3 of the optimum.
signals:
  - Reduces two disks to a single target sum.
  - Returns false for an odd total.
  - Explains why the inner loop runs from high to low.
  - Says that the running time depends on the sizes, not just on how many there are.
