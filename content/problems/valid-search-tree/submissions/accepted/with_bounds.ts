function isValidBST(root: TreeNode | null): boolean {
  // Each node with the bounds set by its ancestors.
  const waiting = [{ node: root, low: -Infinity, high: Infinity }];
  while (waiting.length > 0) {
    const { node, low, high } = waiting.pop()!;
    if (!node) continue;
    if (node.val <= low || node.val >= high) return false;
    waiting.push({ node: node.left, low, high: node.val });
    waiting.push({ node: node.right, low: node.val, high });
  }
  return true;
}
