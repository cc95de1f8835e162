clarifications:
  - question: Is it a binary search tree?
    answer: The values are distinct, but they're in no particular order.
    phrasings:
      - Are the values sorted?
      - Can two nodes have the same value?
  - question: Are both nodes always in the tree?
    answer: They're two different nodes of the tree, so there's always an answer.
    phrasings:
      - What if p is missing?
      - Can p and q be the same node?
  - question: Do nodes have parent pointers?
    answer: A node only has a value and its two children.
    phrasings:
      - Can I walk up the tree?
      - What fields does a node have?
  - question: Is the tree balanced?
    answer: Don't count on it. The tree can be one long chain, and the stack is large enough for that.
    phrasings:
      - How deep can the tree get?
      - Is recursion safe?
hints:
  - In the first example, why is node 3 the answer? Look at which of its sides contain p and q.
  - Either p and q are on different sides of the answer, or one of them is the answer. What would a node have to learn from its children to recognize that?
  - Let each subtree report the node that it found, or nothing. What do you return if both sides report a node? What if only one does?
  - Use a depth-first search. Return the current node if it's p or q, or if both sides found something. Otherwise, pass on whatever one side found.
followUps:
  - question: What if p or q might not be in the tree?
    answer: You can't stop at the first match anymore. Search the whole tree, count the matches, and only return the ancestor if you found both.
  - question: What if each node has a parent pointer?
    answer: Walk up from both nodes to find their depths. Move the deeper one up to the same depth, and then move both until they meet. That takes O(h) time and O(1) space.
  - question: What if there are many queries on the same tree?
    answer: Use binary lifting. Store each node's ancestors 1, 2, 4, and so on levels up, in O(n log n) time. Then each query takes O(log n).
signals:
  - Asks whether the tree is sorted and whether both nodes exist.
  - Says what the recursive call returns before writing it.
  - Covers the case where one node is an ancestor of the other.
  - Counts the call stack as O(h) space.
