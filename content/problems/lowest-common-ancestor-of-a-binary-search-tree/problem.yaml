name: Lowest Common Ancestor in a Search Tree
difficulty: medium
category: trees-and-graphs
topics: [trees, binary-search-tree]
aliases: [LeetCode 235, Lowest Common Ancestor of a Binary Search Tree, lca, bst, range query]
signature: "lowestCommonAncestor(root: TreeNode, p: TreeNode, q: TreeNode) -> TreeNode"
answer: node of root
checker: exact
complexity: {time: n, space: "1", n: nodes}
