function isSubtree(root: TreeNode | null, subRoot: TreeNode | null): boolean {
  const wanted = parentsFirst(subRoot!).length;
  const sizes = new Map<TreeNode | null, number>(); // missing children have none
  for (const node of parentsFirst(root!).reverse()) {
    const size = 1 + (sizes.get(node.left) ?? 0) + (sizes.get(node.right) ?? 0);
    sizes.set(node, size);
    if (size === wanted && isSame(node, subRoot)) return true;
  }
  return false;
}

function parentsFirst(root: TreeNode): TreeNode[] {
  const nodes = [root];
  for (const node of nodes) {
    if (node.left) nodes.push(node.left);
    if (node.right) nodes.push(node.right);
  }
  return nodes;
}

function isSame(a: TreeNode | null, b: TreeNode | null): boolean {
  if (!a || !b) return a === b;
  return a.val === b.val && isSame(a.left, b.left) && isSame(a.right, b.right);
}
