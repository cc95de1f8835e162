function isSameTree(p: TreeNode | null, q: TreeNode | null): boolean {
  return allFound(p, q, []) && allFound(q, p, []);
}

// Checks that this node and all below it are in the other tree, at the same positions.
function allFound(node: TreeNode | null, otherRoot: TreeNode | null, turns: string[]): boolean {
  if (!node) return true;
  let other = otherRoot;
  // The ancestors have been found already.
  for (const turn of turns) other = turn === "left" ? other!.left : other!.right;
  if (!other || other.val !== node.val) return false;
  for (const turn of ["left", "right"]) {
    const child = turn === "left" ? node.left : node.right;
    turns.push(turn);
    if (!allFound(child, otherRoot, turns)) return false;
    turns.pop();
  }
  return true;
}
