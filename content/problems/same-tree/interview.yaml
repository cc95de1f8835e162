clarifications:
  - question: Can one of the trees be empty?
    answer: Either tree can be empty, or both. Two empty trees are the same.
    phrasings:
      - Can p or q be null?
      - What should I return if both trees are empty?
  - question: Are these binary search trees?
    answer: They're ordinary binary trees. The values come in no particular order, and they may repeat.
    phrasings:
      - Are the values sorted?
      - Are the values unique?
      - Can there be duplicate values?
  - question: How deep can the trees get?
    answer: In the worst case, each one is a chain of 100 nodes, or 100,000 in the follow-up.
    phrasings:
      - Are the trees balanced?
      - Can I use recursion?
  - question: Can the two trees share nodes?
    answer: The trees don't share any nodes, even if they look the same.
    phrasings:
      - Can I compare nodes with ==?
      - Can p and q be the same object?
hints:
  - Compare the trees in the second example by hand. Which two nodes do you look at first, and which ones next?
  - You always look at two nodes in the same position. What can you conclude if both are missing, or only one?
  - If both nodes exist and have the same value, two smaller pairs are left to compare. How do you keep track of the pairs you haven't compared yet?
  - Use depth-first search on both trees at once. Compare the two roots, then the two left subtrees, then the two right subtrees. If the trees can be deep, keep the pairs on a stack of your own.
followUps:
  - question: The trees are on two servers, and sending a whole tree is expensive. How do you compare them?
    answer: Let each server compute a hash for every subtree, from the node's value and the hashes of its two children. If the hashes of the roots match, you're done. Otherwise, compare the hashes of the children and go down only where they differ. That's a Merkle tree.
  - question: What if two trees also count as the same when you can turn one into the other by swapping children?
    answer: At each pair of nodes, try both ways, left with left and right with right, or left with right and right with left. If values are unique, the values of the children tell you which way to go, so it stays O(n).
signals:
  - Covers all three cases of missing nodes before reading a value.
  - Stops at the first difference.
  - Notices that a deep tree can overflow the call stack.
