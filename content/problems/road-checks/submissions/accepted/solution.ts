const CHECK = 1;

function answerChecks(n: number, events: number[][]): boolean[] {
  const parent = Array.from({ length: n }, (_, x) => x);
  const size: number[] = new Array(n).fill(1);

  function find(x: number): number {
    while (parent[x] !== x) {
      parent[x] = parent[parent[x]];
      x = parent[x];
    }
    return x;
  }

  const answers: boolean[] = [];
  for (const [kind, first, second] of events) {
    let a = find(first);
    let b = find(second);
    if (kind === CHECK) {
      answers.push(a === b);
    } else if (a !== b) {
      if (size[a] < size[b]) [a, b] = [b, a];
      parent[b] = a;
      size[a] += size[b];
    }
  }
  return answers;
}
