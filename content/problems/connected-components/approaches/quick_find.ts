function countComponents(n: number, edges: number[][]): number {
  const labels = Array.from({ length: n }, (_, node) => node);
  for (const [a, b] of edges) {
    const oldLabel = labels[a];
    const newLabel = labels[b];
    if (oldLabel !== newLabel) {
      for (let node = 0; node < n; node++) {
        if (labels[node] === oldLabel) labels[node] = newLabel;
      }
    }
  }
  return new Set(labels).size;
}
