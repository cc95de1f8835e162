clarifications:
  - question: Is the tree balanced?
    answer: Don't count on it. In the worst case, the tree is a chain of 100,000 nodes.
    phrasings:
      - How deep can the tree get?
      - Is recursion safe?
      - Can I assume logarithmic height?
  - question: Do nodes have parent pointers?
    answer: A node only has a value and its two children.
    phrasings:
      - Can I walk up the tree?
      - What fields does a node have?
  - question: Should I return the node itself or a copy?
    answer: Return the node of the tree, with everything below it.
    phrasings:
      - Should I return just the value?
      - Do I have to cut off values outside the range?
      - Can the result have nodes outside the range?
  - question: Can p and q have the same value?
    answer: They're two different nodes. As a follow-up, they may be the same one.
    phrasings:
      - Are p and q always different?
      - What if both ends are the same?
hints:
  - In the first example, the root is 50, and p and q are 30 and 40. On which side of the root are they?
  - Think of the range of values from p to q. When does the whole range lie on one side of a node, and when doesn't it?
  - If a node is below the range, go right. If it's above the range, go left. What do you know about the first node that's inside the range?
  - Use the order of the search tree. Walk down from the root until you reach a value between both ends, and return that node. You don't need to visit anything else.
followUps:
  - question: How do you list all values in the range, in order?
    answer: Start at the node you found, because all of them are in its subtree. Traverse it in inorder. Skip the left subtree of a node that's at or below the lower end, and the right subtree of a node that's at or above the upper end. With k values in the range, that takes O(h + k) time for a tree of height h.
  - question: What if there may be no value in the range?
    answer: Then the walk ends at a missing child. Check for that, and return nothing.
  - question: What if it's an ordinary binary tree, without any order?
    answer: You have to search both sides. Count the nodes in the range below each node, and return the lowest one that has them all. That takes O(n) time.
signals:
  - Uses the order of the values instead of searching both subtrees.
  - Sorts the two ends first.
  - Uses a loop without extra memory.
  - Says that the time depends on the height, not just "log n".
