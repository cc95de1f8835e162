function allPathsSourceTarget(graph: number[][]): number[][] {
  const paths: number[][] = [];
  const path: number[] = [];

  function visit(node: number): void {
    path.push(node);
    if (node === graph.length - 1) {
      paths.push([...path]);
    } else {
      for (const next of graph[node]) visit(next);
    }
    path.pop();
  }

  visit(0);
  return paths;
}
