const NOT_REACHED = -1;
const STEPS = [[-1, 0], [1, 0], [0, -1], [0, 1]];

function shortestHops(mesh: string[]): number {
  if (mesh[0][0] !== ".") return NOT_REACHED;
  const columns = mesh[0].length;
  const hops = mesh.map(() => new Array<number>(columns).fill(NOT_REACHED));
  hops[0][0] = 0;
  const reached = [[0, 0]]; // a queue: the loop also visits the cores that are added on the way
  for (const [row, column] of reached) {
    for (const [dr, dc] of STEPS) {
      const r = row + dr;
      const c = column + dc;
      if (mesh[r]?.[c] === "." && hops[r][c] === NOT_REACHED) {
        hops[r][c] = hops[row][column] + 1;
        reached.push([r, c]);
      }
    }
  }
  return hops[mesh.length - 1][columns - 1];
}
