function diameterOfBinaryTree(root: TreeNode | null): number {
  const heights = new Map<TreeNode | null, number>(); // missing children have none
  let longest = 0;
  for (const node of parentsFirst(root).reverse()) {
    const left = heights.get(node.left) ?? 0;
    const right = heights.get(node.right) ?? 0;
    longest = Math.max(longest, left + right);
    heights.set(node, 1 + Math.max(left, right));
  }
  return longest;
}

function parentsFirst(root: TreeNode | null): TreeNode[] {
  const nodes = root ? [root] : [];
  // The loop also visits the nodes that it appends.
  for (const node of nodes) {
    if (node.left) nodes.push(node.left);
    if (node.right) nodes.push(node.right);
  }
  return nodes;
}
