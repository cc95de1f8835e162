function isBalanced(root: TreeNode | null): boolean {
  const heights = new Map<TreeNode | null, number>(); // missing children have none
  for (const node of parentsFirst(root).reverse()) {
    const left = heights.get(node.left) ?? 0;
    const right = heights.get(node.right) ?? 0;
    if (Math.abs(left - right) > 1) return false;
    heights.set(node, 1 + Math.max(left, right));
  }
  return true;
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
