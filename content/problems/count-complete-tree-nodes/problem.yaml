name: Count Complete Tree Nodes
difficulty: easy
category: trees-and-graphs
topics: [trees, binary-search]
aliases: [LeetCode 222, size of a complete binary tree, perfect subtree]
signature: "countNodes(root: TreeNode) -> int"
checker: exact
complexity: {time: log n, space: "1", n: nodes}
bound:
  time: log² n
  space: 1
  variables: {n: the number of nodes}
limits: {python_skips: 0}
