function canFinish(jobs: number, dependencies: number[][]): boolean {
  // Prerequisites that are still to visit.
  const required = Array.from({ length: jobs }, (): number[] => []);
  for (const [job, prerequisite] of dependencies) required[job].push(prerequisite);
  // "open": on the current path.
  const states = new Array<"new" | "open" | "finished">(jobs).fill("new");
  // Depth-first search with an explicit stack, because a chain may have 100,000 jobs.
  for (let start = 0; start < jobs; start++) {
    const path = [start];
    while (path.length > 0) {
      const job = path[path.length - 1];
      states[job] = "open";
      const next = required[job].pop();
      if (next === undefined) {
        states[job] = "finished";
        path.pop();
      } else if (states[next] === "open") {
        return false;
      } else if (states[next] === "new") {
        path.push(next);
      }
    }
  }
  return true;
}
