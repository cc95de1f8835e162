type Cell = { i: number; j: number };

function kSmallestPairs(nums1: number[], nums2: number[], k: number): number[][] {
  const sum = (cell: Cell) => nums1[cell.i] + nums2[cell.j];
  // JavaScript has no heap of its own. PriorityQueue is from datastructures-js, as on LeetCode.
  const heap = new PriorityQueue<Cell>((a, b) => sum(a) - sum(b));
  heap.enqueue({ i: 0, j: 0 });
  const pairs: number[][] = [];
  while (pairs.length < k) {
    const { i, j } = heap.dequeue()!;
    pairs.push([nums1[i], nums2[j]]);
    if (j + 1 < nums2.length) heap.enqueue({ i, j: j + 1 });
    if (j === 0 && i + 1 < nums1.length) heap.enqueue({ i: i + 1, j }); // start the next row
  }
  return pairs;
}
