function longestBreak(meetings: number[][]): number {
  meetings.sort((a, b) => a[0] - b[0]);
  let busyUntil = meetings[0][0];
  let longest = 0;
  for (const [start, end] of meetings) {
    longest = Math.max(longest, start - busyUntil);
    busyUntil = Math.max(busyUntil, end);
  }
  return longest;
}
