// Compares all pairs of meetings.
function canAttendMeetings(intervals: number[][]): boolean {
  for (let i = 0; i < intervals.length; i++) {
    const [start, end] = intervals[i];
    for (let j = i + 1; j < intervals.length; j++) {
      const [otherStart, otherEnd] = intervals[j];
      if (start < otherEnd && otherStart < end) return false;
    }
  }
  return true;
}
