function hasOnlyOneOrder(n: number, dependencies: number[][]): boolean {
  const unlocks: number[][] = Array.from({ length: n }, () => []);
  const indegree: number[] = new Array(n).fill(0);
  for (const [job, required] of dependencies) {
    unlocks[required].push(job);
    indegree[job]++;
  }
  const ready: number[] = [];
  for (let job = 0; job < n; job++) {
    if (indegree[job] === 0) ready.push(job);
  }
  // shift() can take O(n), so move an index through the array instead.
  for (let front = 0; front < ready.length; front++) {
    if (ready.length - front > 1) return false;
    for (const later of unlocks[ready[front]]) {
      indegree[later]--;
      if (indegree[later] === 0) ready.push(later);
    }
  }
  return true;
}
