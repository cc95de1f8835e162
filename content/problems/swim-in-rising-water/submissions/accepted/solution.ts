type Cell = { height: number; row: number; column: number };

const STEPS = [[1, 0], [-1, 0], [0, 1], [0, -1]];

function swimInWater(grid: number[][]): number {
  const last = grid.length - 1;
  const seen = new Set([grid[0][0]]); // heights are distinct, so they identify cells
  // JavaScript has no heap of its own. PriorityQueue is from datastructures-js, as on LeetCode.
  const heap = new PriorityQueue<Cell>((a, b) => a.height - b.height);
  let cell = { height: grid[0][0], row: 0, column: 0 };
  let level = cell.height;
  while (cell.height !== grid[last][last]) {
    for (const [dr, dc] of STEPS) {
      const row = cell.row + dr;
      const column = cell.column + dc;
      const height = grid[row]?.[column];
      if (height !== undefined && !seen.has(height)) {
        seen.add(height);
        heap.enqueue({ height, row, column });
      }
    }
    cell = heap.dequeue()!;
    level = Math.max(level, cell.height);
  }
  return level;
}
