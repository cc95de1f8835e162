function countNodes(root: TreeNode | null): number {
  let count = 0;
  let node = root;
  while (node) {
    const rightHeight = height(node.right);
    count += 1 << rightHeight; // this node and the perfect subtree
    node = height(node.left) === rightHeight ? node.right : node.left;
  }
  return count;
}

function height(node: TreeNode | null): number {
  let levels = 0;
  for (; node; node = node.left) levels++;
  return levels;
}
