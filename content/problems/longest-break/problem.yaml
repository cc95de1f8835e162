name: Longest Break Between Meetings
difficulty: easy
category: arrays-and-strings
topics: [arrays, intervals, sorting]
aliases: [largest gap between intervals, free time in a calendar]
signature: "longestBreak(meetings: int[][]) -> int"
checker: exact
complexity: {time: n log n, space: n, n: meetings}
bound:
  time: n log n
  space: n
  variables: {n: the number of meetings}
  note: Only the sort needs extra space.
  also: {space: [log n]}
pictures:
  meetings: {shape: intervals, ends: half-open}
limits: {python_skips: 0}
