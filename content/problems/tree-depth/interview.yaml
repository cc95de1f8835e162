clarifications:
  - question: How unbalanced can the tree be?
    answer: There are up to 10,000 nodes, or 100,000 in the follow-up. In the worst case, they form a single chain.
    phrasings:
      - Is the tree balanced?
      - Can I use recursion?
      - How many nodes are there?
  - question: Do the values matter?
    answer: Only the structure matters. Values may repeat.
    phrasings:
      - Is it a binary search tree?
      - Are the values unique?
      - Are there duplicate values?
  - question: Do you also want the longest path itself?
    answer: Just its length.
    phrasings:
      - Should I return the nodes on the path?
      - Is the number enough?
  - question: Does each node store its depth or a link to its parent?
    answer: A node only has a value and its two children.
    phrasings:
      - Can I walk upward?
      - Is the height stored anywhere?
hints:
  - Suppose you already know the depths of the left and the right subtree. What's the depth of the whole tree?
  - It's 1 plus the larger of the two, and an empty subtree has depth 0. How many nested calls does that take if the tree is a chain?
  - With 100,000 nested calls, you'll run out of stack space in many languages. Can you go through the tree one level at a time instead?
  - Use breadth-first search. Replace the current level by all its children until no nodes are left, and count the levels.
followUps:
  - question: How do you find the minimum depth, from the root to the nearest leaf?
    answer: Use breadth-first search and stop at the first node without children. If you use recursion, be careful with nodes that have one child. The missing side doesn't count as a leaf.
  - question: How do you check whether the tree is balanced, so that the depths of both subtrees of any node differ by at most 1?
    answer: Compute the depths from the bottom up, and compare both sides at every node in the same traversal. If you call a separate depth function at each node, it takes O(n²) time in a chain.
  - question: What if a node can have several parents, so that it's a directed acyclic graph?
    answer: Now you need the longest path in a DAG. Store the depth of each node the first time you compute it. Otherwise, you'd visit shared parts once for every path that leads to them.
signals:
  - States the recurrence in one sentence, including the base case.
  - Notices that a deep tree can overflow the call stack.
  - Compares the memory of depth-first and breadth-first search.
