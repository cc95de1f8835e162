function verticalOrder(root: TreeNode | null): number[][] {
  const columns = new Map<number, number[]>();
  let leftmost = 0;
  const queue = [{ node: root, column: 0 }];
  // The loop also visits the entries that it appends.
  for (const { node, column } of queue) {
    if (!node) continue;
    if (!columns.has(column)) columns.set(column, []);
    columns.get(column)!.push(node.val);
    leftmost = Math.min(leftmost, column);
    queue.push({ node: node.left, column: column - 1 });
    queue.push({ node: node.right, column: column + 1 });
  }
  return Array.from({ length: columns.size }, (_, i) => columns.get(leftmost + i)!);
}
