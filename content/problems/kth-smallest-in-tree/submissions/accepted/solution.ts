function kthSmallest(root: TreeNode | null, k: number): number {
  const open: TreeNode[] = []; // ancestors whose left subtree is being visited
  const pushLeftEdge = (node: TreeNode | null) => {
    for (; node; node = node.left) open.push(node);
  };
  pushLeftEdge(root);
  for (let rank = 1; rank < k; rank++) pushLeftEdge(open.pop()!.right);
  return open.pop()!.val;
}
