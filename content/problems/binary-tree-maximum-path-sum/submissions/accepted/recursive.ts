function maxPathSum(root: TreeNode | null): number {
  let best = -Infinity;

  // Returns the best sum of a path down from this node, or 0 if it isn't worth taking.
  function down(node: TreeNode | null): number {
    if (!node) return 0;
    const left = down(node.left);
    const right = down(node.right);
    best = Math.max(best, node.val + left + right);
    return Math.max(0, node.val + Math.max(left, right));
  }

  down(root);
  return best;
}
