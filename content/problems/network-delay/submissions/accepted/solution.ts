type Arrival = { node: number; time: number };

function networkDelay(nodes: number, links: number[][], source: number): number {
  const leaving: number[][][] = Array.from({ length: nodes }, () => []);
  for (const link of links) leaving[link[0]].push(link);
  const earliest = new Array<number>(nodes).fill(Infinity); // shortest distances so far
  earliest[source] = 0;
  // JavaScript has no heap of its own. PriorityQueue is from datastructures-js, as on LeetCode.
  const arrivals = new PriorityQueue<Arrival>((a, b) => a.time - b.time);
  arrivals.enqueue({ node: source, time: 0 });
  while (!arrivals.isEmpty()) {
    const { node, time } = arrivals.dequeue()!;
    if (time > earliest[node]) continue; // outdated: there's a shorter path
    for (const [, next, delay] of leaving[node]) {
      if (time + delay < earliest[next]) {
        earliest[next] = time + delay;
        arrivals.enqueue({ node: next, time: earliest[next] });
      }
    }
  }
  const last = earliest.reduce((a, b) => Math.max(a, b));
  return last === Infinity ? -1 : last;
}
