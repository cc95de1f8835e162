function averageOfLevels(root: TreeNode | null): number[] {
  const averages: number[] = [];
  let level = root ? [root] : [];
  while (level.length > 0) {
    let sum = 0;
    const children: TreeNode[] = [];
    for (const node of level) {
      sum += node.val;
      if (node.left) children.push(node.left);
      if (node.right) children.push(node.right);
    }
    averages.push(sum / level.length);
    level = children;
  }
  return averages;
}
