function largestTeams(n: number, merges: number[][]): number[] {
  const parent = Array.from({ length: n }, (_, x) => x);
  const size: number[] = new Array(n).fill(1);

  function find(x: number): number {
    while (parent[x] !== x) {
      parent[x] = parent[parent[x]];
      x = parent[x];
    }
    return x;
  }

  let largest = 1;
  const answers: number[] = [];
  for (const [first, second] of merges) {
    let a = find(first);
    let b = find(second);
    if (a !== b) {
      if (size[a] < size[b]) [a, b] = [b, a];
      parent[b] = a;
      size[a] += size[b];
      largest = Math.max(largest, size[a]);
    }
    answers.push(largest);
  }
  return answers;
}
