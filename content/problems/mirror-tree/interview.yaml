clarifications:
  - question: May I modify the tree, or should I build a new one?
    answer: Either is fine. Nobody else uses the tree while you work on it.
    phrasings:
      - Can I do it in place?
      - Does the original have to stay intact?
  - question: Can the tree be empty?
    answer: An empty tree is possible, and its mirror image is empty too.
    phrasings:
      - Can root be null?
      - What should I return if there are no nodes?
  - question: Is it a binary search tree?
    answer: The values are in no particular order, and they may repeat. Only the structure matters.
    phrasings:
      - Are the values sorted?
      - Do I have to keep a search order?
      - Are there duplicate values?
  - question: How deep can the tree get?
    answer: In the worst case, it's a chain of 100 nodes, or 100,000 in the follow-up.
    phrasings:
      - Is the tree balanced?
      - Can I use recursion?
hints:
  - Draw the first example and its mirror image. What changed at the root? What changed at the other nodes?
  - At every node, the two children trade places. Does it matter in which order you visit the nodes?
  - Any order works, as long as you visit each node exactly once. How can you do that if the tree is too deep for recursion?
  - Use a depth-first search with an explicit stack. Pop a node, swap its children, and push them.
followUps:
  - question: Other threads read the tree while you mirror it. How do you avoid showing them a half-mirrored tree?
    answer: Build a mirrored copy and publish its root with a single atomic write. Or don't change the tree at all, and return a view that swaps left and right when someone reads it.
  - question: How do you check whether a tree is its own mirror image?
    answer: Compare nodes in pairs, starting with the two children of the root. Their values have to be equal. Then compare the outer children with each other, and the inner children with each other.
  - question: The tree is a binary search tree. Can you still search it after mirroring?
    answer: Yes, but the order is now descending, so you have to go left for larger values and right for smaller ones.
signals:
  - Swaps the subtrees of every node, not just those of the root.
  - Treats a missing child like any other child.
  - Thinks about recursion depth.
