name: Count Sessions
difficulty: easy
category: sorting-and-searching
topics: [arrays, sorting]
aliases: [sessionization, group clicks by time, inactivity timeout]
signature: "countSessions(times: int[], timeout: int) -> int"
checker: exact
complexity: {time: n log n, space: n, n: clicks}
bound:
  time: n log n
  space: n
  variables: {n: the number of clicks}
  note: Only the sort needs extra space.
  also: {space: [log n]}
limits: {python_skips: 0}
