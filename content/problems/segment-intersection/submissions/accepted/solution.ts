type Point = { x: number; y: number };

function kinds(pairs: number[][]): string[] {
  return pairs.map(([ax, ay, bx, by, cx, cy, dx, dy]) =>
    kind({ x: ax, y: ay }, { x: bx, y: by }, { x: cx, y: cy }, { x: dx, y: dy }),
  );
}

function kind(a: Point, b: Point, c: Point, d: Point): string {
  const sideOfA = side(c, d, a);
  const sideOfB = side(c, d, b);
  const sideOfC = side(a, b, c);
  const sideOfD = side(a, b, d);
  if (sideOfA === 0 && sideOfB === 0 && sideOfC === 0) {
    return kindOnOneLine(shared(a.x, b.x, c.x, d.x), shared(a.y, b.y, c.y, d.y));
  }
  const first = sideOfA * sideOfB;
  const second = sideOfC * sideOfD;
  if (first > 0 || second > 0) return "none";
  return first < 0 && second < 0 ? "cross" : "touch";
}

function kindOnOneLine(sharedX: number, sharedY: number): string {
  if (sharedX < 0 || sharedY < 0) return "none";
  return sharedX === 0 && sharedY === 0 ? "touch" : "overlap";
}

// The length of the overlap of the ranges a to b and c to d; negative if there's a gap.
function shared(a: number, b: number, c: number, d: number): number {
  return Math.min(Math.max(a, b), Math.max(c, d)) - Math.max(Math.min(a, b), Math.min(c, d));
}

// Cross product: 1 if r is to the left of the line from p to q, -1 to the right, 0 on it.
function side(p: Point, q: Point, r: Point): number {
  // The products can pass 2^53, where numbers are no longer exact.
  const cross = BigInt(q.x - p.x) * BigInt(r.y - p.y) - BigInt(q.y - p.y) * BigInt(r.x - p.x);
  return Math.sign(Number(cross));
}
