function buildTree(inorder: number[], postorder: number[]): TreeNode | null {
  const position = new Map(inorder.map((value, i) => [value, i]));
  let remaining = postorder.length;

  function build(first: number, last: number): TreeNode | null {
    if (first > last) return null;
    remaining--;
    const node = new TreeNode(postorder[remaining]);
    const middle = position.get(node.val)!;
    node.right = build(middle + 1, last);
    node.left = build(first, middle - 1);
    return node;
  }

  return build(0, inorder.length - 1);
}
