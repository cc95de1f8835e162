function isSubtree(root: TreeNode | null, subRoot: TreeNode | null): boolean {
  const numbers = new Map<string, number>(); // by value and the numbers of both children
  const wanted = numberAll(subRoot!, numbers).get(subRoot)!;
  return [...numberAll(root!, numbers).values()].includes(wanted);
}

// Numbers all subtrees, so that equal ones get the same number.
function numberAll(root: TreeNode, numbers: Map<string, number>): Map<TreeNode | null, number> {
  const nodes = [root]; // parents before their children
  for (const node of nodes) {
    if (node.left) nodes.push(node.left);
    if (node.right) nodes.push(node.right);
  }
  const number = new Map<TreeNode | null, number>([[null, 0]]);
  for (const node of nodes.reverse()) {
    const key = `${node.val} ${number.get(node.left)} ${number.get(node.right)}`;
    if (!numbers.has(key)) numbers.set(key, numbers.size + 1);
    number.set(node, numbers.get(key)!);
  }
  return number;
}
