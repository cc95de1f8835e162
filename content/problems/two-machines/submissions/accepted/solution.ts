function minTime(first: number[], second: number[], moveTime: number): number {
  let onFirst = 0; // the minimum time so far, ending on the first machine
  let onSecond = 0; // the same for the second machine
  for (let i = 0; i < first.length; i++) {
    const nextFirst = first[i] + Math.min(onFirst, onSecond + moveTime);
    const nextSecond = second[i] + Math.min(onSecond, onFirst + moveTime);
    onFirst = nextFirst;
    onSecond = nextSecond;
  }
  return Math.min(onFirst, onSecond);
}
