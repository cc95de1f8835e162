name: Lowest Common Ancestor of a Binary Tree III
difficulty: medium
category: trees-and-graphs
topics: [trees, two-pointers, hash-set]
aliases: [LeetCode 1650, LCA, parent pointers]
signature: "lowestCommonAncestor(root: TreeNode, p: int, q: int) -> int"
given: parent-node
checker: exact
complexity: {time: n, space: "1", n: nodes}
limits: {python_skips: 0}
pictures:
  root: {shape: tree, marks: p q}
