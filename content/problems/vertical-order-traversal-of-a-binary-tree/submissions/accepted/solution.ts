type Cell = { row: number; value: number };

function verticalTraversal(root: TreeNode | null): number[][] {
  const columns = new Map<number, Cell[]>();

  function collect(node: TreeNode | null, row: number, column: number): void {
    if (!node) return;
    if (!columns.has(column)) columns.set(column, []);
    columns.get(column)!.push({ row, value: node.val });
    collect(node.left, row + 1, column - 1);
    collect(node.right, row + 1, column + 1);
  }

  collect(root, 0, 0);
  const leftToRight = [...columns].sort((a, b) => a[0] - b[0]);
  return leftToRight.map(([, cells]) => {
    cells.sort((a, b) => a.row - b.row || a.value - b.value);
    return cells.map((cell) => cell.value);
  });
}
