clarifications:
  - question: Is an empty tree balanced?
    answer: An empty tree is possible, and it counts as balanced.
    phrasings:
      - Can root be null?
      - What should I return if there are no nodes?
  - question: Is this a binary search tree?
    answer: The values are in no particular order. Only the shape matters.
    phrasings:
      - Are the values sorted?
      - Do the values matter?
      - Are the values unique?
  - question: How deep can the tree get?
    answer: In the worst case, it's a chain of 5,000 nodes, or 100,000 in the follow-up.
    phrasings:
      - Can I use recursion?
      - How many levels are there?
      - Could recursion overflow the stack?
  - question: Does each node store its height?
    answer: A node only has a value and its two children, so you have to compute heights yourself.
    phrasings:
      - Is the height stored anywhere?
      - What fields does a node have?
      - Can I add a field to the node?
hints:
  - In the third example, the root looks fine. Which node isn't balanced, and which two heights tell you that?
  - If you compute the heights from scratch at every node, which nodes do you visit more than once?
  - The height of a node is 1 plus the larger height of its children. In which order do you have to visit the nodes so that you already know both heights?
  - Use a postorder traversal. For each node, compare the heights of its children, and use them to compute its own height. Stop as soon as they differ by more than 1.
followUps:
  - question: Recursion can overflow the stack in a chain. Can you keep the recursion and still be safe?
    answer: Yes, by limiting its depth. A balanced tree with 100,000 nodes has at most 23 levels. So if the recursion gets to level 24, return false without looking further.
  - question: The tree changes all the time, and it has to stay balanced. What do you do?
    answer: Store the height in every node, as an AVL tree does. An insertion only changes heights on the path to the root. At a node where they differ by 2, one or two rotations restore the balance, so it takes O(log n) time.
signals:
  - Checks both heights at every node, not just at the root.
  - Spots that a separate height function visits nodes again and again, and fixes it.
  - Explains what the recursive function returns for an unbalanced subtree.
