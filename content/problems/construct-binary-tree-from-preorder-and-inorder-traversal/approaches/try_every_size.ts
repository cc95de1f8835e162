function buildTree(preorder: number[], inorder: number[]): TreeNode | null {
  const root = new TreeNode(preorder[0]);
  let split = 1; // where the right subtree starts in both lists
  while (!haveSameValues(preorder.slice(split), inorder.slice(split))) split++;
  if (split > 1) root.left = buildTree(preorder.slice(1, split), inorder.slice(0, split - 1));
  if (split < preorder.length) root.right = buildTree(preorder.slice(split), inorder.slice(split));
  return root;
}

// Both lists have the same length, and neither has duplicates.
function haveSameValues(one: number[], other: number[]): boolean {
  const values = new Set(one);
  return other.every((value) => values.has(value));
}
