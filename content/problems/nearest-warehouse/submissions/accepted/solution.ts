function nearestWarehouse(n: number, roads: number[][], warehouses: number[]): number[] {
  const leaving: number[][][] = Array.from({ length: n }, () => []);
  for (const [a, b, length] of roads) {
    leaving[a].push([b, length]);
    leaving[b].push([a, length]);
  }

  const distances: number[] = new Array(n).fill(-1);
  // PriorityQueue is from datastructures-js. An offer is [total, town].
  const heap = new PriorityQueue<number[]>((x, y) => x[0] - y[0]);
  for (const town of warehouses) heap.enqueue([0, town]);
  while (!heap.isEmpty()) {
    const [total, town] = heap.dequeue()!;
    if (distances[town] !== -1) continue; // an outdated offer
    distances[town] = total;
    for (const [neighbor, length] of leaving[town]) {
      heap.enqueue([total + length, neighbor]);
    }
  }
  return distances;
}
