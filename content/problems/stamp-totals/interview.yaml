clarifications:
  - question: Does a total of 0 count?
    answer: A total needs at least one stamp, so 0 doesn't count.
    phrasings: ["Can I use no stamps?", "Do I count the empty set?"]
  - question: Can two stamps have the same value?
    answer: Values can repeat. With two stamps of the same value, you can use one or both.
    phrasings: ["Are the values distinct?", "Can there be duplicates?"]
  - question: Can I use a stamp more than once?
    answer: Each total can use each stamp at most once. All the stamps are available again for the next total.
    phrasings: ["Is the supply unlimited?", "Do stamps get used up?"]
  - question: Do the stamps have to be next to each other in the array?
    answer: You can pick any of the stamps, and the array isn't sorted.
    phrasings: ["Is it a subarray?", "Does the order matter?"]
hints:
  - List the totals that you can make with [2,2]. Which new ones do you get when you add a 3?
  - There can be 2¹⁰⁰ selections of stamps. How many different totals can there be?
  - Keep a true or false for every total. With one more stamp, when does a total become true? Which total is true before you have any stamps?
  - Use a 0/1 knapsack with booleans. Start with only 0 reachable. For each stamp, loop over the totals downward, and mark a total if total - stamp is reachable. Then count the true entries above 0.
followUps:
  - question: How would you count the ways to make each total?
    answer: Store counts instead of booleans. Start with 1 for the total 0, and add ways[total - stamp] to ways[total], still looping downward. The counts can exceed 64 bits.
  - question: What's the smallest total that you can't make?
    answer: It's the first false entry in the table. If there's none, it's the sum of all the stamps plus 1.
signals:
  - Notices that there are far fewer totals than selections.
  - Starts with 0 as reachable, but leaves it out of the count.
  - Makes sure that no total uses a stamp twice.
