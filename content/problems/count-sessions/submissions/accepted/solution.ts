function countSessions(times: number[], timeout: number): number {
  times.sort((a, b) => a - b);
  let sessions = 1;
  for (let i = 1; i < times.length; i++) {
    if (times[i] - times[i - 1] > timeout) sessions++;
  }
  return sessions;
}
