function isSameTree(p: TreeNode | null, q: TreeNode | null): boolean {
  const pairs = [[p, q]];
  while (pairs.length > 0) {
    const [a, b] = pairs.pop()!;
    if (!a && !b) continue;
    if (!a || !b || a.val !== b.val) return false;
    pairs.push([a.right, b.right], [a.left, b.left]);
  }
  return true;
}
