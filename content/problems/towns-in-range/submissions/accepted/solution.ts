function townsInRange(n: number, roads: number[][], start: number, limit: number): number {
  const leaving: number[][][] = Array.from({ length: n }, () => []);
  for (const [a, b, length] of roads) {
    leaving[a].push([b, length]);
    leaving[b].push([a, length]);
  }

  const reached = new Set<number>();
  // PriorityQueue is from datastructures-js. An offer is [total, town].
  const heap = new PriorityQueue<number[]>((x, y) => x[0] - y[0]);
  heap.enqueue([0, start]);
  while (!heap.isEmpty()) {
    const [total, town] = heap.dequeue()!;
    if (reached.has(town)) continue; // an outdated offer
    reached.add(town);
    for (const [neighbor, length] of leaving[town]) {
      if (total + length <= limit) heap.enqueue([total + length, neighbor]);
    }
  }
  return reached.size;
}
