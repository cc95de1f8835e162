clarifications:
  - question: Is an empty tree valid?
    answer: An empty tree is a valid search tree, and so is a single node.
    phrasings:
      - Can root be null?
      - What should I return if there are no nodes?
  - question: Does the tree have to be balanced?
    answer: Balance doesn't matter. Even a chain of 10,000 nodes can be valid.
    phrasings:
      - Should I check the height as well?
      - How deep can the tree get?
  - question: Can a key be the smallest or the largest 32-bit integer?
    answer: Keys can be any signed 32-bit integer, even the smallest and the largest.
    phrasings:
      - What range do the keys have?
      - Can I use MIN_VALUE as a marker?
  - question: If the tree is invalid, do you want to know where?
    answer: Just return true or false.
    phrasings:
      - Should I return the wrong node?
      - Do I have to repair the tree?
hints:
  - In the second example, every child is on the correct side of its parent. Why can't a search find the 24?
  - A search for 24 goes right at the root. So a node has to fit not only its parent, but all its ancestors. Do you really have to remember all of them?
  - Only two of them matter, the closest smaller bound and the closest larger one. How do these bounds change when you go left or right?
  - Use a depth-first search that passes a lower and an upper bound down to each child. An in-order traversal works too, because it has to visit the keys in strictly ascending order.
followUps:
  - question: What if equal keys are allowed in the right subtree?
    answer: Make the lower bound inclusive and leave the upper bound as it is. An in-order traversal can't tell on which side of a node an equal key is.
  - question: Two keys of a valid tree have been swapped. How do you find them?
    answer: Do an in-order traversal, and look for places where a key is smaller than the one before it. There are one or two of them. The first wrong key is the larger one at the first place, and the second wrong key is the smaller one at the last place.
  - question: How do you check a B-tree, where a node has many keys?
    answer: Use the same bounds. The keys of a node must be sorted and within its bounds, and two neighboring keys are the bounds of the child between them. In addition, all leaves need to have the same depth.
signals:
  - Finds a counterexample to comparing each node only with its children.
  - Chooses initial bounds that can't be keys.
  - Thinks about recursion depth.
