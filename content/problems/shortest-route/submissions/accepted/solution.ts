type Path = { node: number; paid: number };

function shortestRoute(nodes: number, edges: number[][], source: number, target: number): number[] {
  const leaving: number[][][] = Array.from({ length: nodes }, () => []);
  for (const edge of edges) leaving[edge[0]].push(edge);
  const cost = new Array<number>(nodes).fill(Infinity);
  const previous = new Array<number>(nodes).fill(-1);
  // JavaScript has no heap of its own. PriorityQueue is from datastructures-js, as on LeetCode.
  const nearest = new PriorityQueue<Path>((a, b) => a.paid - b.paid);
  cost[source] = 0;
  nearest.enqueue({ node: source, paid: 0 });
  while (!nearest.isEmpty()) {
    const { node, paid } = nearest.dequeue()!;
    if (node === target) return route(previous, target);
    if (paid > cost[node]) continue; // outdated: there's a cheaper path
    for (const [, next, weight] of leaving[node]) {
      if (paid + weight < cost[next]) {
        cost[next] = paid + weight;
        previous[next] = node;
        nearest.enqueue({ node: next, paid: cost[next] });
      }
    }
  }
  return [];
}

function route(previous: number[], target: number): number[] {
  const stops: number[] = [];
  for (let node = target; node !== -1; node = previous[node]) stops.push(node);
  return stops.reverse();
}
