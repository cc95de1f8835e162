function convexHull(points: number[][]): number[][] {
  const compare = (a: number[], b: number[]) => a[0] - b[0] || a[1] - b[1];
  points.sort(compare);
  const distinct = points.filter((point, i) => i === 0 || compare(points[i - 1], point) !== 0);
  const hull: number[][] = [];
  extend(hull, distinct, 1);
  extend(hull, distinct.reverse(), hull.length);
  hull.pop(); // the upper hull ends where the lower one starts
  return hull;
}

// Appends one half of the hull, which only turns left. The first `settled` points stay.
function extend(hull: number[][], points: number[][], settled: number): void {
  for (const point of points) {
    while (hull.length > settled && turn(hull.at(-2)!, hull.at(-1)!, point) <= 0n) hull.pop();
    hull.push(point);
  }
}

// Cross product: positive if the path from a over b to c turns left. It can exceed 2^53.
function turn(a: number[], b: number[], c: number[]): bigint {
  const [x, y] = a;
  return BigInt(b[0] - x) * BigInt(c[1] - y) - BigInt(b[1] - y) * BigInt(c[0] - x);
}
