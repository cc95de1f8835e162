type Arrival = { node: number; time: number };

function networkDelayTime(times: number[][], n: number, k: number): number {
  const leaving: number[][][] = Array.from({ length: n + 1 }, () => []);
  for (const link of times) leaving[link[0]].push(link);
  const reached = new Set<number>();
  // JavaScript has no heap of its own. PriorityQueue is from datastructures-js, as on LeetCode.
  const arrivals = new PriorityQueue<Arrival>((a, b) => a.time - b.time);
  arrivals.enqueue({ node: k, time: 0 });
  while (!arrivals.isEmpty()) {
    const { node, time } = arrivals.dequeue()!;
    if (reached.has(node)) continue;
    reached.add(node);
    if (reached.size === n) return time;
    for (const [, next, delay] of leaving[node]) {
      arrivals.enqueue({ node: next, time: time + delay });
    }
  }
  return -1;
}
