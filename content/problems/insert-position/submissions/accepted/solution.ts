function insertPositions(sorted: number[], targets: number[]): number[] {
  return targets.map((target) => insertPosition(sorted, target));
}

// Everything before `low` is smaller than the target, and nothing from `high` on is.
function insertPosition(sorted: number[], target: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const mid = Math.floor((low + high) / 2);
    if (sorted[mid] < target) {
      low = mid + 1;
    } else {
      high = mid;
    }
  }
  return low;
}
