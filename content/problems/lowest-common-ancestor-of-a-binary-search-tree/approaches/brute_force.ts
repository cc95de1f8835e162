// Finds the smallest subtree that has as many nodes in the range as the whole tree.
function lowestCommonAncestor(
  root: TreeNode | null,
  p: TreeNode | null,
  q: TreeNode | null,
): TreeNode | null {
  const low = Math.min(p!.val, q!.val);
  const high = Math.max(p!.val, q!.val);

  function count(node: TreeNode | null): number {
    if (!node) return 0;
    const here = low <= node.val && node.val <= high ? 1 : 0;
    return here + count(node.left) + count(node.right);
  }

  // Returns null if the subtree doesn't have them all.
  function smallest(node: TreeNode | null, total: number): TreeNode | null {
    if (!node || count(node) < total) return null;
    return smallest(node.left, total) ?? smallest(node.right, total) ?? node;
  }

  return smallest(root, count(root));
}
