// Traverses the tree from the root once per level.
function levelOrder(root: TreeNode | null): number[][] {
  const levels: number[][] = [];
  while (true) {
    const values: number[] = [];
    collect(root, levels.length, values);
    if (values.length === 0) return levels;
    levels.push(values);
  }
}

function collect(node: TreeNode | null, below: number, values: number[]): void {
  if (!node) return;
  if (below === 0) {
    values.push(node.val);
    return;
  }
  collect(node.left, below - 1, values);
  collect(node.right, below - 1, values);
}
