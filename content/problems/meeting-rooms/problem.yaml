name: Meeting Rooms
difficulty: easy
category: arrays-and-strings
topics: [arrays, intervals, sorting]
aliases: [LeetCode 252, attend all meetings, overlapping intervals, calendar conflict]
signature: "canAttendMeetings(intervals: int[][]) -> boolean"
checker: exact
complexity: {time: n log n, space: n, n: meetings}
limits: {python_skips: 0}
pictures:
  intervals: {shape: intervals, ends: half-open}
