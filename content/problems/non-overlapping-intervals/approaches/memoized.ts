function eraseOverlapIntervals(intervals: number[][]): number {
  intervals.sort((a, b) => a[0] - b[0]);
  const cache = new Map<number, number>();

  // The maximum number of intervals you can keep from index i on.
  function mostKept(i: number): number {
    if (i === intervals.length) return 0;
    if (!cache.has(i)) {
      const following = firstStartingFrom(intervals, intervals[i][1]);
      cache.set(i, Math.max(mostKept(i + 1), 1 + mostKept(following)));
    }
    return cache.get(i)!;
  }

  return intervals.length - mostKept(0);
}

// The index of the first interval that starts at or after this point.
function firstStartingFrom(intervals: number[][], point: number): number {
  let low = 0;
  let high = intervals.length;
  while (low < high) {
    const mid = (low + high) >>> 1;
    if (intervals[mid][0] < point) {
      low = mid + 1;
    } else {
      high = mid;
    }
  }
  return low;
}
