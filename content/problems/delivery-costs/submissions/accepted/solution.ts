function deliveryCosts(n: number, roads: number[][], start: number): number[] {
  const leaving: number[][][] = Array.from({ length: n }, () => []);
  for (const [a, b, cost] of roads) {
    leaving[a].push([b, cost]);
  }

  const costs: number[] = new Array(n).fill(-1);
  // PriorityQueue is from datastructures-js. An offer is [total, town].
  const heap = new PriorityQueue<number[]>((x, y) => x[0] - y[0]);
  heap.enqueue([0, start]);
  while (!heap.isEmpty()) {
    const [total, town] = heap.dequeue()!;
    if (costs[town] !== -1) continue; // an outdated offer
    costs[town] = total;
    for (const [neighbor, cost] of leaving[town]) {
      heap.enqueue([total + cost, neighbor]);
    }
  }
  return costs;
}
