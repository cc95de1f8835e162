function jobScheduling(startTime: number[], endTime: number[], profit: number[]): number {
  const jobs = [...profit.keys()].sort((a, b) => endTime[a] - endTime[b]);
  const best = [0]; // best[i]: the best profit from the first i jobs
  for (const [i, job] of jobs.entries()) {
    // Count the jobs that end by this one's start.
    let low = 0;
    let high = i;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (endTime[jobs[middle]] <= startTime[job]) low = middle + 1;
      else high = middle;
    }
    best.push(Math.max(best[i], best[low] + profit[job]));
  }
  return best[jobs.length];
}
