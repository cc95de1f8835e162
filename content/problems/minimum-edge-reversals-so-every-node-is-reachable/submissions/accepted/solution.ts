type Step = { to: number; forward: boolean };

function minEdgeReversals(n: number, edges: number[][]): number[] {
  const steps: Step[][] = Array.from({ length: n }, () => []);
  for (const [a, b] of edges) {
    steps[a].push({ to: b, forward: true });
    steps[b].push({ to: a, forward: false });
  }
  let rootCost = 0;
  const cost = new Array<number>(n).fill(0); // relative to node 0
  const done = new Array<boolean>(n).fill(false);
  const queue = [0];
  for (const node of queue) {
    done[node] = true;
    for (const { to, forward } of steps[node]) {
      if (done[to]) continue;
      cost[to] = cost[node] + (forward ? 1 : -1);
      if (!forward) rootCost++;
      queue.push(to);
    }
  }
  return cost.map((relative) => relative + rootCost);
}
