function earliestAcq(logs: number[][], n: number): number {
  logs.sort((a, b) => a[0] - b[0]);
  const parent = Array.from({ length: n }, (_, person) => person);
  let groups = n;
  for (const [time, a, b] of logs) {
    const first = find(parent, a);
    const second = find(parent, b);
    if (first !== second) {
      parent[first] = second;
      groups--;
    }
    if (groups === 1) return time;
  }
  return -1;
}

function find(parent: number[], person: number): number {
  while (parent[person] !== person) {
    parent[person] = parent[parent[person]];
    person = parent[person];
  }
  return person;
}
