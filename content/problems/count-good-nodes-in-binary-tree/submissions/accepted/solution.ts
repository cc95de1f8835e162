function goodNodes(root: TreeNode | null): number {
  if (!root) return 0;
  let good = 0;
  // Each node comes with the largest value on the path to it, including its own.
  const waiting = [{ node: root, largest: root.val }];
  while (waiting.length > 0) {
    const { node, largest } = waiting.pop()!;
    if (node.val === largest) good++;
    for (const child of [node.left, node.right]) {
      if (child) waiting.push({ node: child, largest: Math.max(largest, child.val) });
    }
  }
  return good;
}
