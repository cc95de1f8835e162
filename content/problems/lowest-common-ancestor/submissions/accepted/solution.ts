function lowestCommonAncestor(root: TreeNode | null, p: number, q: number): number {
  const parents = findParents(root!);
  const ancestorsOfP = new Set([root!.val]);
  for (let ancestor = p; parents.has(ancestor); ancestor = parents.get(ancestor)!) {
    ancestorsOfP.add(ancestor);
  }
  let ancestor = q;
  while (!ancestorsOfP.has(ancestor)) ancestor = parents.get(ancestor)!;
  return ancestor;
}

// Maps the value of each node except the root to its parent's value.
function findParents(root: TreeNode): Map<number, number> {
  const parents = new Map<number, number>();
  const queue = [root]; // grows during the loop
  for (const node of queue) {
    for (const child of [node.left, node.right]) {
      if (!child) continue;
      parents.set(child.val, node.val);
      queue.push(child);
    }
  }
  return parents;
}
