function findLeaves(root: TreeNode | null): number[][] {
  const rounds: number[][] = [];

  function collect(node: TreeNode | null): number {
    if (!node) return -1;
    const height = 1 + Math.max(collect(node.left), collect(node.right));
    if (height === rounds.length) rounds.push([]);
    rounds[height].push(node.val);
    return height;
  }

  collect(root);
  return rounds;
}
