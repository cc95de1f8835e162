// JavaScript has no sorted map, so this uses a sorted array. A lookup still takes O(log n) time,
// but an insertion moves up to n elements.
function canAttendMeetings(intervals: number[][]): boolean {
  const booked: number[][] = []; // sorted by start
  for (const [start, end] of intervals) {
    const i = firstFrom(booked, start);
    if (i > 0 && booked[i - 1][1] > start) {
      return false; // the previous meeting ends too late
    }
    if (i < booked.length && booked[i][0] < end) {
      return false; // the next meeting starts too early
    }
    booked.splice(i, 0, [start, end]);
  }
  return true;
}

// Binary search for the index of the first meeting that starts at this time or later.
function firstFrom(booked: number[][], time: number): number {
  let low = 0;
  let high = booked.length;
  while (low < high) {
    const mid = (low + high) >>> 1;
    if (booked[mid][0] < time) {
      low = mid + 1;
    } else {
      high = mid;
    }
  }
  return low;
}
