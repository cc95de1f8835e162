function countRemoved(n: number, dependencies: number[][], pinned: number[]): number {
  const needs: number[][] = Array.from({ length: n }, () => []);
  const users: number[] = new Array(n).fill(0);
  for (const [user, required] of dependencies) {
    needs[user].push(required);
    users[required]++;
  }
  for (const pkg of pinned) {
    users[pkg]++; // a user that never goes away
  }
  const unused: number[] = [];
  for (let pkg = 0; pkg < n; pkg++) {
    if (users[pkg] === 0) unused.push(pkg);
  }
  // shift() can take O(n), so move an index through the array instead.
  for (let front = 0; front < unused.length; front++) {
    for (const required of needs[unused[front]]) {
      users[required]--;
      if (users[required] === 0) unused.push(required);
    }
  }
  return unused.length;
}
