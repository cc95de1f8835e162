clarifications:
  - question: Are nodes on the same level linked to each other?
    answer: A node only has a value and its two children.
    phrasings:
      - Does a node know its neighbor on the right?
      - What fields does a node have?
  - question: Are the values unique?
    answer: The values come in no particular order, and they may repeat.
    phrasings:
      - Is this a binary search tree?
      - Are the values sorted?
      - Is the rightmost node the largest?
  - question: Is the tree balanced?
    answer: The tree can have any shape, even a chain of 100 nodes, or 100,000 in the follow-up.
    phrasings:
      - How deep can the tree get?
      - Can I use recursion?
  - question: Should I optimize for time or for memory?
    answer: Aim for linear time first. Then tell me how much memory you need for wide trees and for deep ones.
    phrasings:
      - How much extra memory can I use?
      - What matters more, speed or memory?
hints:
  - In the second example, write down the nodes level by level. Which node of each level do you see?
  - You see exactly one node per level, the last one. How can you tell where a level ends?
  - If you hold all nodes of one level in a list, its last element is visible. How do you get the list for the next level?
  - Use breadth-first search, one level at a time, and keep the last value of each level. Or use depth-first search, visit right children first, and keep the first value at each new depth.
followUps:
  - question: How do you get the view from the left?
    answer: Keep the first node of each level instead of the last one. With depth-first search, visit the left child first.
  - question: And the view from above?
    answer: Give each node a column. The root has column 0, a left child one less than its parent, and a right child one more. Go through the tree with breadth-first search, and keep the first node you find in each column.
  - question: The tree is very wide, but not deep. How do you save memory?
    answer: Use depth-first search, right children first. It only stores the current path, while breadth-first search stores a whole level. In a full tree, the last level has half of all nodes.
signals:
  - Finds a tree where following the right children isn't enough.
  - Separates the levels without mixing up their nodes.
  - Compares the memory of breadth-first and depth-first search.
