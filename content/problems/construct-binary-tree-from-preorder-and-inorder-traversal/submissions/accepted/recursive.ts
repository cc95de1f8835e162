function buildTree(preorder: number[], inorder: number[]): TreeNode | null {
  const position = new Map(inorder.map((value, i) => [value, i]));
  let next = 0;

  // Builds the subtree with these positions in inorder.
  function build(first: number, last: number): TreeNode | null {
    if (first > last) return null;
    const node = new TreeNode(preorder[next++]);
    const middle = position.get(node.val)!;
    node.left = build(first, middle - 1);
    node.right = build(middle + 1, last);
    return node;
  }

  return build(0, inorder.length - 1);
}
