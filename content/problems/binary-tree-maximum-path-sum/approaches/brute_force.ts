function maxPathSum(root: TreeNode | null): number {
  const neighbors = new Map<TreeNode, TreeNode[]>();

  function connect(node: TreeNode): void {
    for (const child of [node.left, node.right]) {
      if (child) {
        neighbors.get(node)!.push(child);
        neighbors.set(child, [node]);
        connect(child);
      }
    }
  }

  // The best sum of a path that starts here and doesn't go back.
  function bestFrom(node: TreeNode, previous: TreeNode | null): number {
    let best = node.val;
    for (const neighbor of neighbors.get(node)!) {
      if (neighbor !== previous) best = Math.max(best, node.val + bestFrom(neighbor, node));
    }
    return best;
  }

  neighbors.set(root!, []);
  connect(root!);
  let best = -Infinity;
  for (const start of neighbors.keys()) best = Math.max(best, bestFrom(start, null));
  return best;
}
