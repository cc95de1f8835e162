function isValidBST(root: TreeNode | null): boolean {
  if (!root) return true;
  return (
    keys(root.left).every((key) => key < root.val) &&
    keys(root.right).every((key) => key > root.val) &&
    isValidBST(root.left) &&
    isValidBST(root.right)
  );
}

function keys(root: TreeNode | null): number[] {
  const nodes = root ? [root] : [];
  // The loop also visits the nodes that it adds.
  for (const node of nodes) {
    if (node.left) nodes.push(node.left);
    if (node.right) nodes.push(node.right);
  }
  return nodes.map((node) => node.val);
}
