function isBalanced(root: TreeNode | null): boolean {
  return height(root) !== -1;
}

// Returns the height of a balanced subtree, and -1 for any other.
function height(node: TreeNode | null): number {
  if (!node) return 0;
  const left = height(node.left);
  if (left === -1) return -1;
  const right = height(node.right);
  if (right === -1 || Math.abs(left - right) > 1) return -1;
  return 1 + Math.max(left, right);
}
