function kthSmallest(root: TreeNode | null, k: number): number {
  const values: number[] = [];

  function visit(node: TreeNode | null): void {
    if (node) {
      visit(node.left);
      values.push(node.val);
      visit(node.right);
    }
  }

  visit(root);
  return values[k - 1];
}
