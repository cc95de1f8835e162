name: Bookings With Cleanup Time
difficulty: easy
category: arrays-and-strings
topics: [arrays, intervals, sorting]
aliases: [activity selection, interval scheduling with a gap]
signature: "maxBookings(requests: int[][], cleanup: int) -> int"
checker: exact
complexity: {time: n log n, space: n, n: requests}
bound:
  time: n log n
  space: n
  variables: {n: the number of requests}
  note: Only the sort needs extra space.
  also: {space: [log n]}
pictures:
  requests: {shape: intervals, ends: half-open}
limits: {python_skips: 0}
