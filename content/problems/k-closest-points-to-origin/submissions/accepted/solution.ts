function kClosest(points: number[][], k: number): number[][] {
  // JavaScript has no heap of its own. PriorityQueue is from datastructures-js, as on LeetCode.
  const farthestFirst = new PriorityQueue<number[]>((a, b) => distance(b) - distance(a));
  for (const point of points) {
    farthestFirst.enqueue(point);
    if (farthestFirst.size() > k) farthestFirst.dequeue();
  }
  return Array.from({ length: k }, () => farthestFirst.dequeue()!);
}

// Squared, which doesn't change the order.
function distance(point: number[]): number {
  return point[0] * point[0] + point[1] * point[1];
}
