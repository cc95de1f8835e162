function minimumSemesters(n: number, relations: number[][]): number {
  const unlocks: number[][] = Array.from({ length: n + 1 }, () => []);
  const missing = new Array<number>(n + 1).fill(0);
  for (const [before, after] of relations) {
    unlocks[before].push(after);
    missing[after]++;
  }
  let ready = [...missing.keys()].filter((course) => course > 0 && missing[course] === 0);
  let semesters = 0;
  let taken = 0;
  while (ready.length > 0) {
    semesters++;
    taken += ready.length;
    const upcoming: number[] = [];
    for (const course of ready) {
      for (const after of unlocks[course]) {
        if (--missing[after] === 0) upcoming.push(after);
      }
    }
    ready = upcoming;
  }
  return taken === n ? semesters : -1;
}
