function insert(intervals: number[][], newInterval: number[]): number[][] {
  let at = 0;
  while (at < intervals.length && intervals[at][0] < newInterval[0]) at++;
  const result = intervals.toSpliced(at, 0, newInterval);

  let i = 1;
  while (i < result.length) {
    if (result[i][0] <= result[i - 1][1]) {
      result[i - 1][1] = Math.max(result[i - 1][1], result[i][1]);
      result.splice(i, 1);
      i = 1; // start over
    } else {
      i++;
    }
  }
  return result;
}
