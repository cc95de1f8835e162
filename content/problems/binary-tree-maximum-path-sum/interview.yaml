clarifications:
  - question: Do nodes have a link to their parent?
    answer: A node only has a value and its two children.
    phrasings:
      - Can I walk up the tree?
      - Is there a parent pointer?
  - question: Can the path go up and then down again?
    answer: A path can go up and then down again, and use both children of a node. It just can't visit a node twice.
    phrasings:
      - Can it use both children of a node?
      - Does it only go downward?
      - Can the path turn around?
  - question: Can I use recursion?
    answer: Recursion may overflow the stack, because the tree can be a single chain of 30,000 nodes, or 100,000 in the follow-up.
    phrasings:
      - How deep can the tree get?
      - Is the tree balanced?
  - question: Can the sum overflow an int?
    answer: The sum is at most 100 million in absolute value, so it fits.
    phrasings:
      - Do I need a long?
      - How large can the result get?
hints:
  - In the first example, which node of the best path is closest to the root? How does the path continue from there?
  - Every path has one highest node. From there, it goes down on the left, on the right, on both sides, or not at all. When is it worth including a side?
  - For each node, you need the best path that starts there and goes down. Which part of it can its parent use?
  - Use a postorder traversal. For each node, add the best downward paths of both children, but ignore negative ones. Update the maximum with this sum. Pass only the better side up to the parent.
followUps:
  - question: How do you return the path as well?
    answer: For each node, remember which side its best downward path takes, if any. Also remember the node where the maximum was found. Starting there, follow the stored sides to the left and to the right.
  - question: What if the path has to connect two leaves?
    answer: Then you can't drop negative sides anymore. Update the maximum only at nodes with two children. If a node has one child, its downward path has to continue there, even if that makes the sum smaller.
  - question: The values change one at a time. How do you keep the maximum up to date?
    answer: A change only affects the node and its ancestors. For each node, store its best downward path and the best path inside its subtree. Recompute both values on the way up. That takes O(h) time for a tree of height h.
signals:
  - Separates the value that goes up to the parent from the maximum over all paths.
  - Drops negative sides, but never returns an empty path.
  - Tests a tree in which all values are negative.
