function positions(ring: number[], targets: number[]): number[] {
  const n = ring.length;
  // The smallest value is the first one that isn't larger than the last.
  const oldest = firstWhere(n, (i) => ring[i] <= ring[n - 1]);
  return targets.map((target) => {
    const offset = firstWhere(n, (i) => ring[(oldest + i) % n] >= target);
    const position = (oldest + offset) % n;
    return ring[position] === target ? position : -1;
  });
}

// Binary search for the first index at which `holds` is true; n if there is none.
function firstWhere(n: number, holds: (index: number) => boolean): number {
  let low = 0;
  let high = n;
  while (low < high) {
    const mid = (low + high) >>> 1;
    if (holds(mid)) {
      high = mid;
    } else {
      low = mid + 1;
    }
  }
  return low;
}
