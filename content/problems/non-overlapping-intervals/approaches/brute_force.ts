function eraseOverlapIntervals(intervals: number[][]): number {
  function fewestRemoved(i: number, kept: number[][]): number {
    if (i === intervals.length) return 0;
    const [start, end] = intervals[i];
    let fewest = 1 + fewestRemoved(i + 1, kept);
    if (kept.every((other) => other[1] <= start || end <= other[0])) {
      fewest = Math.min(fewest, fewestRemoved(i + 1, [...kept, intervals[i]]));
    }
    return fewest;
  }

  return fewestRemoved(0, []);
}
