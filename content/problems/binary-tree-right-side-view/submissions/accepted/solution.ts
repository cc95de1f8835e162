function rightSideView(root: TreeNode | null): number[] {
  const visible: number[] = [];
  let level = root ? [root] : [];
  while (level.length > 0) {
    visible.push(level[level.length - 1].val);
    level = childrenOf(level);
  }
  return visible;
}

function childrenOf(level: TreeNode[]): TreeNode[] {
  const children: TreeNode[] = [];
  for (const node of level) {
    if (node.left) children.push(node.left);
    if (node.right) children.push(node.right);
  }
  return children;
}
