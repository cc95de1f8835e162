function flatten(root: TreeNode | null): void {
  for (let node = root; node; node = node.right) {
    if (!node.left) continue;
    let rightmost = node.left;
    while (rightmost.right) rightmost = rightmost.right;
    rightmost.right = node.right;
    node.right = node.left;
    node.left = null;
  }
}
