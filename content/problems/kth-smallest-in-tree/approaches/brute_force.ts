// Collects all values and sorts them.
function kthSmallest(root: TreeNode | null, k: number): number {
  const values: number[] = [];

  function collect(node: TreeNode | null): void {
    if (node) {
      values.push(node.val);
      collect(node.left);
      collect(node.right);
    }
  }

  collect(root);
  values.sort((a, b) => a - b);
  return values[k - 1];
}
