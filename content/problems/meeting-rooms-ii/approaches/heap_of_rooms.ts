// JavaScript has no heap of its own. PriorityQueue is from datastructures-js, as on LeetCode.
function minMeetingRooms(intervals: number[][]): number {
  // For each room, when its last meeting ends.
  const ends = new PriorityQueue<number>((a, b) => a - b);
  for (const [start, end] of intervals.toSorted((a, b) => a[0] - b[0])) {
    if (!ends.isEmpty() && ends.front() <= start) ends.dequeue(); // reuse that room
    ends.enqueue(end);
  }
  return ends.size();
}
