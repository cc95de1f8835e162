function getMinimumDifference(root: TreeNode | null): number {
  let best = Infinity;
  const stack: TreeNode[] = [];
  let previous = -Infinity;
  let node = root;
  while (node || stack.length > 0) {
    for (; node; node = node.left) stack.push(node);
    node = stack.pop()!;
    best = Math.min(best, node.val - previous);
    previous = node.val;
    node = node.right;
  }
  return best;
}
