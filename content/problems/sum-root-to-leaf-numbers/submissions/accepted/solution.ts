function sumNumbers(root: TreeNode | null): number {
  return sumBelow(root, 0);
}

function sumBelow(node: TreeNode | null, prefix: number): number {
  if (!node) return 0;
  const value = prefix * 10 + node.val;
  if (!node.left && !node.right) return value;
  return sumBelow(node.left, value) + sumBelow(node.right, value);
}
