function buildTree(preorder: number[], inorder: number[]): TreeNode | null {
  if (preorder.length === 0) return null;
  const root = new TreeNode(preorder[0]);
  const left = inorder.indexOf(root.val); // size of the left subtree
  root.left = buildTree(preorder.slice(1, left + 1), inorder.slice(0, left));
  root.right = buildTree(preorder.slice(left + 1), inorder.slice(left + 1));
  return root;
}
