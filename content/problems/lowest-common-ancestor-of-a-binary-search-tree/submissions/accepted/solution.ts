function lowestCommonAncestor(
  root: TreeNode | null,
  p: TreeNode | null,
  q: TreeNode | null,
): TreeNode | null {
  const low = Math.min(p!.val, q!.val);
  const high = Math.max(p!.val, q!.val);
  let node = root;
  while (node && (node.val < low || node.val > high)) {
    node = node.val < low ? node.right : node.left;
  }
  return node;
}
