clarifications:
  - question: What should I return for an empty tree?
    answer: Return an empty list, because there are no levels.
    phrasings:
      - Can the tree be empty?
      - Can root be null?
  - question: Do missing children leave a gap in the result?
    answer: Missing children don't appear in the result. Only existing nodes count.
    phrasings:
      - Should I include nulls?
      - Does each level have twice as many entries as the last one?
  - question: Can two nodes have the same value?
    answer: Values can repeat, even on the same level.
    phrasings:
      - Are the values unique?
      - Can I use the value as a key?
  - question: How deep can the tree get?
    answer: There are up to 2,000 nodes, or 100,000 in the follow-up. In the worst case, they form a single chain.
    phrasings:
      - How many nodes are there?
      - Is the tree balanced?
      - Is recursion safe here?
hints:
  - Draw the first example. If you know all nodes of one level from left to right, how do you get the next level?
  - Collect the children of those nodes, each left child before the right one. In which order do you have to process the nodes so that the levels don't get mixed up?
  - Nodes have to come out in the order in which you found them, so use a queue. How can you tell where one level ends and the next one starts?
  - Use breadth-first search. At the start of each level, the queue holds exactly the nodes of that level, so note its size and take out that many nodes.
followUps:
  - question: How do you return every second level from right to left?
    answer: Run the same search, and reverse every second list at the end.
  - question: You only need the leftmost node of each level. Does that save memory?
    answer: Not with breadth-first search, because the whole level is still in the queue. A depth-first search that visits the left child first and keeps the first value at each depth only needs memory for the depth of the tree.
  - question: Each node is a row in a database. How do you avoid one query per node?
    answer: Load a whole level at a time, with one query for all the children of the previous level.
signals:
  - Separates the levels by the size of the queue, or by using one list per level.
  - Reads the size before the inner loop, not during it.
  - Compares the memory of breadth-first and depth-first search.
