clarifications:
  - question: Is it a binary search tree?
    answer: The values come in no particular order, and they can repeat.
    phrasings:
      - Are the values sorted?
      - Are all values distinct?
  - question: Can I store anything else in the nodes?
    answer: A node only has a value and links to its two children.
    phrasings:
      - Do nodes know their parents?
      - Which fields does a node have?
  - question: How large can the tree get?
    answer: It has up to 10,000 nodes, or 100,000 in the follow-up, so both functions should take linear time.
    phrasings:
      - Is O(n²) fast enough?
      - How many nodes are there?
  - question: How deep can the tree get?
    answer: It has at most 1,000 levels, so recursion is fine.
    phrasings:
      - Can I use recursion?
      - Is the tree balanced?
      - Could the call stack overflow?
hints:
  - Write the values of 1 → (2, 3) in preorder, and then those of a chain 1 → 2 → 3. What's the difference?
  - There is none, so values alone don't describe a tree. What do you have to add?
  - Write a marker for each missing child. Then the reader always knows where a subtree ends.
  - Traverse in preorder and write a marker for null. To read it back, take the next value, then build the left subtree, then the right one.
followUps:
  - question: How could you save space for a binary search tree?
    answer: Its values in preorder are enough, without markers. Each subtree holds the values between two bounds, so the reader knows when it ends.
  - question: How would you serialize a graph that can have cycles?
    answer: Give each node a number when you first see it. Write each node once, followed by the numbers of its neighbors. To read it back, create all nodes first and connect them afterward.
signals:
  - Explains why the values of one traversal aren't enough.
  - Tests the empty tree and a node with only a right child.
  - Reads the string in one pass, without copying the rest of it.
