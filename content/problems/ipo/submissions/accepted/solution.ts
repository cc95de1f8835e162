function findMaximizedCapital(k: number, w: number, profits: number[], capital: number[]): number {
  const order = [...capital.keys()].sort((a, b) => capital[a] - capital[b]);
  // JavaScript has no heap of its own. PriorityQueue is from datastructures-js, as on LeetCode.
  const available = new PriorityQueue<number>((a, b) => b - a);
  let next = 0;
  for (let round = 0; round < k; round++) {
    while (next < order.length && capital[order[next]] <= w) {
      available.enqueue(profits[order[next++]]);
    }
    if (available.isEmpty()) break;
    w += available.dequeue()!;
  }
  return w;
}
