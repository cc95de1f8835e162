function minMeetingRooms(intervals: number[][]): number {
  const starts = intervals.map((meeting) => meeting[0]).sort((a, b) => a - b);
  const ends = intervals.map((meeting) => meeting[1]).sort((a, b) => a - b);
  let rooms = 0;
  let reused = 0;
  for (const start of starts) {
    if (ends[reused] <= start) {
      reused++; // the room of the earliest end is free again
    } else {
      rooms++;
    }
  }
  return rooms;
}
