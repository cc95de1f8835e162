function merge(intervals: number[][]): number[][] {
  const remaining = [...intervals];
  const merged: number[][] = [];
  while (remaining.length > 0) {
    let [start, end] = remaining.pop()!;
    let i = 0;
    while (i < remaining.length) {
      const [otherStart, otherEnd] = remaining[i];
      if (otherStart <= end && start <= otherEnd) {
        start = Math.min(start, otherStart);
        end = Math.max(end, otherEnd);
        remaining.splice(i, 1);
        i = 0; // the larger interval may now reach others
      } else {
        i++;
      }
    }
    merged.push([start, end]);
  }
  return merged;
}
