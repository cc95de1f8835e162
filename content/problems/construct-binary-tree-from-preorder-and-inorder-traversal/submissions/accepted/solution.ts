function buildTree(preorder: number[], inorder: number[]): TreeNode | null {
  const root = new TreeNode(preorder[0]);
  const open = [root]; // nodes whose right subtree hasn't started
  let next = 0; // in inorder
  for (let i = 1; i < preorder.length; i++) {
    const node = new TreeNode(preorder[i]);
    let parent: TreeNode | undefined;
    while (open.length > 0 && open.at(-1)!.val === inorder[next]) {
      parent = open.pop();
      next++;
    }
    if (parent) {
      parent.right = node;
    } else {
      open.at(-1)!.left = node;
    }
    open.push(node);
  }
  return root;
}
