// Returns p or q if the subtree contains only one of them, and null if it contains neither.
function lowestCommonAncestor(
  root: TreeNode | null,
  p: TreeNode | null,
  q: TreeNode | null,
): TreeNode | null {
  if (!root || root === p || root === q) return root;
  const fromLeft = lowestCommonAncestor(root.left, p, q);
  const fromRight = lowestCommonAncestor(root.right, p, q);
  if (fromLeft && fromRight) return root;
  return fromLeft ?? fromRight;
}
