function isSymmetric(root: TreeNode | null): boolean {
  return !root || areMirrors(root.left, root.right);
}

function areMirrors(a: TreeNode | null, b: TreeNode | null): boolean {
  if (!a || !b) return a === b;
  return a.val === b.val && areMirrors(a.left, b.right) && areMirrors(a.right, b.left);
}
