function upsideDownBinaryTree(root: TreeNode | null): TreeNode | null {
  let parent: TreeNode | null = null;
  let sibling: TreeNode | null = null;
  let node = root;
  while (node) {
    const oldLeft: TreeNode | null = node.left;
    const oldRight: TreeNode | null = node.right;
    node.left = sibling;
    node.right = parent;
    parent = node;
    sibling = oldRight;
    node = oldLeft;
  }
  return parent;
}
