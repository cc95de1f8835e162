clarifications:
  - question: Can I use a size more than once?
    answer: You can use any number of packs of each size, including none.
    phrasings: ["Is the supply unlimited?", "Do I have to use every size?"]
  - question: Can I deliver more than the order?
    answer: The total has to match the order exactly, and you can't open a pack.
    phrasings: ["Can there be leftovers?", "Can I split a pack?"]
  - question: Are the sizes sorted?
    answer: The sizes are distinct, but they can come in any order.
    phrasings: ["Can a size appear twice?", "Is the smallest pack first?"]
  - question: Can a pack be larger than the order?
    answer: A pack can be larger than the order, and then you can't use it.
    phrasings: ["Does every pack fit?", "Is the order at least as large as each pack?"]
hints:
  - With packs of 3 and 5, which orders from 1 to 11 can you fill? How does knowing about 8 help you with 11?
  - Take one pack out of a filled order. What has to be true of the bagels that are left?
  - Keep a true or false for every total up to the order. When you add a pack size, which direction lets an entry build on one that already uses that size?
  - Use an unbounded knapsack with booleans. Start with only 0 reachable. For each size, loop over the totals upward, and mark a total if total - size is reachable.
followUps:
  - question: What if there's only one pack of each size?
    answer: Loop over the totals downward. Then each entry reads a value from before this pack, so no pack is used twice.
  - question: What if you get many orders for the same sizes?
    answer: Fill the table once, up to the largest order. Each order is then a single lookup.
signals:
  - Finds a counterexample to taking the largest pack first.
  - Starts with 0 as the only reachable total.
  - Explains why looping upward lets you reuse a size.
