function shortestPathLength(graph: number[][]): number {
  const all = (1 << graph.length) - 1;
  const seen = graph.map(() => new Uint8Array(all + 1));
  // A state is the current node, and a bitmask of the visited ones.
  let level = graph.map((_, node) => [node, 1 << node]);
  for (let steps = 0; ; steps++) {
    const upcoming: number[][] = [];
    for (const [node, visited] of level) {
      if (visited === all) return steps;
      for (const next of graph[node]) {
        const extended = visited | (1 << next);
        if (!seen[next][extended]) {
          seen[next][extended] = 1;
          upcoming.push([next, extended]);
        }
      }
    }
    level = upcoming;
  }
}
