function insertInterval(windows: number[][], added: number[]): number[][] {
  const before: number[][] = [];
  const after: number[][] = [];
  let [start, end] = added;
  for (const window of windows) {
    if (window[1] < start) {
      before.push(window);
    } else if (window[0] > end) {
      after.push(window);
    } else {
      start = Math.min(start, window[0]);
      end = Math.max(end, window[1]);
    }
  }
  return [...before, [start, end], ...after];
}
