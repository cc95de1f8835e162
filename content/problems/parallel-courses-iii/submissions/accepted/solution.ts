function minimumTime(n: number, relations: number[][], time: number[]): number {
  const dependents: number[][] = Array.from({ length: n }, () => []);
  const waitingFor = new Array<number>(n).fill(0);
  for (const [earlier, later] of relations) {
    dependents[earlier - 1].push(later - 1);
    waitingFor[later - 1]++;
  }
  const ready = [...time.keys()].filter((course) => waitingFor[course] === 0);
  const start = new Array<number>(n).fill(0);
  let latest = 0;
  // The loop also visits the courses that are added on the way.
  for (const course of ready) {
    const finish = start[course] + time[course];
    latest = Math.max(latest, finish);
    for (const later of dependents[course]) {
      start[later] = Math.max(start[later], finish);
      if (--waitingFor[later] === 0) ready.push(later);
    }
  }
  return latest;
}
