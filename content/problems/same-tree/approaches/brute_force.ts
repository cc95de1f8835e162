function isSameTree(p: TreeNode | null, q: TreeNode | null): boolean {
  const first = preorder(p, []);
  const second = preorder(q, []);
  return first.length === second.length && first.every((value, i) => value === second[i]);
}

function preorder(node: TreeNode | null, values: Array<number | null>): Array<number | null> {
  if (node) {
    values.push(node.val);
    preorder(node.left, values);
    preorder(node.right, values);
  } else {
    values.push(null); // the missing children determine the shape
  }
  return values;
}
