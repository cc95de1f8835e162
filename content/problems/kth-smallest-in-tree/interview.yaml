clarifications:
  - question: Is the tree balanced?
    answer: There are 1 to 10,000 nodes, or up to 100,000 in the follow-up. Don't assume that the tree is balanced. All nodes may form a single chain.
    phrasings:
      - How deep can the tree get?
      - How many nodes are there?
      - Is recursion safe here?
      - Can the tree be empty?
  - question: Can two nodes have the same value?
    answer: All values are different.
    phrasings:
      - Are there duplicates?
      - Can values be negative?
  - question: Does a node store the size of its subtree?
    answer: A node has only its value and its two children.
    phrasings:
      - Do I know how many nodes are on the left?
      - Is there any extra information in the nodes?
  - question: Will you call this many times on the same tree?
    answer: Assume a single call. Repeated calls are a good follow-up.
    phrasings:
      - Is this a one-off call?
      - Should I optimize for repeated queries?
  - question: Can I modify the tree?
    answer: Leave the tree as it is. Other code uses it.
    phrasings:
      - May I change the links while I search?
      - Is the tree read-only?
hints:
  - In the first example, find the smallest value, then the second smallest. Where in the tree are they?
  - A binary search tree is already sorted. In which order do you have to visit the nodes to get the values in ascending order?
  - Visit the left subtree, then the node, then the right subtree. What do you have to count, and when can you stop?
  - Use an in-order traversal with an explicit stack. Push a node and all its left descendants, pop the next value, and continue with its right child. The k-th value you pop is the result.
followUps:
  - question: The tree changes all the time, and you look up ranks just as often. How do you get O(log n) per operation?
    answer: Use a balanced tree and store the size of each subtree in its root. If the left subtree has s nodes, go left if `k ≤ s`, stop if `k = s + 1`, and otherwise go right with `k - s - 1`.
  - question: How do you return the values page by page, 100 at a time?
    answer: Remember the last value of the previous page. Go down from the root to the next larger one, and continue the traversal from there. That takes O(h + 100) time per page for a tree of height h, and still works if the tree has changed in the meantime.
  - question: How do you find the k-th largest value?
    answer: Swap left and right in the traversal. You get the values in descending order.
signals:
  - Uses the order of the tree instead of collecting and sorting all values.
  - Stops at the k-th value.
  - Avoids deep recursion, or at least mentions it.
  - Doesn't use a special value such as -1 for "not found".
