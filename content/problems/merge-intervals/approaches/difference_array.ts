function merge(intervals: number[][]): number[][] {
  let last = 0;
  // Stored sparsely: a billion entries don't fit in memory.
  const change = new Map<number, number>();
  const starts = new Set<number>();
  for (const [start, end] of intervals) {
    last = Math.max(last, end);
    change.set(start, (change.get(start) ?? 0) + 1);
    change.set(end, (change.get(end) ?? 0) - 1);
    starts.add(start); // in an interval such as [5, 5], +1 and -1 cancel out
  }

  const merged: number[][] = [];
  let active = 0;
  for (let point = 0; point <= last; point++) {
    if (active > 0) {
      merged[merged.length - 1][1] = point;
    } else if (starts.has(point)) {
      merged.push([point, point]);
    }
    active += change.get(point) ?? 0;
  }
  return merged;
}
