function maxDepth(root: TreeNode | null): number {
  let deepest = 0;
  const waiting = [{ node: root, level: 1 }]; // a node or null, and its level
  while (waiting.length > 0) {
    const { node, level } = waiting.pop()!;
    if (node) {
      deepest = Math.max(deepest, level);
      waiting.push({ node: node.left, level: level + 1 });
      waiting.push({ node: node.right, level: level + 1 });
    }
  }
  return deepest;
}
