function maxPathSum(root: TreeNode | null): number {
  const parentsFirst = [root!];
  for (const node of parentsFirst) {
    if (node.left) parentsFirst.push(node.left);
    if (node.right) parentsFirst.push(node.right);
  }
  const down = new Map<TreeNode | null, number>(); // best sum of a path down from each node
  let best = -Infinity;
  for (const node of parentsFirst.reverse()) {
    const left = Math.max(0, down.get(node.left) ?? 0);
    const right = Math.max(0, down.get(node.right) ?? 0);
    best = Math.max(best, node.val + left + right);
    down.set(node, node.val + Math.max(left, right));
  }
  return best;
}
