function closestKValues(root: TreeNode | null, target: number, k: number): number[] {
  const below: TreeNode[] = [];
  const above: TreeNode[] = [];

  function descend(node: TreeNode | null): void {
    while (node) {
      if (node.val < target) {
        below.push(node);
        node = node.right;
      } else {
        above.push(node);
        node = node.left;
      }
    }
  }

  function distance(stack: TreeNode[]): number {
    return stack.length === 0 ? Infinity : Math.abs(stack.at(-1)!.val - target);
  }

  descend(root);
  const closest: number[] = [];
  while (closest.length < k) {
    const takeBelow = distance(below) < distance(above);
    const node = (takeBelow ? below : above).pop()!;
    closest.push(node.val);
    descend(takeBelow ? node.left : node.right);
  }
  return closest;
}
