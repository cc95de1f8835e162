// Counts the meetings that take place at each start.
function minMeetingRooms(intervals: number[][]): number {
  let rooms = 0;
  for (const [time] of intervals) {
    let running = 0;
    for (const [start, end] of intervals) {
      if (start <= time && time < end) running++;
    }
    rooms = Math.max(rooms, running);
  }
  return rooms;
}
