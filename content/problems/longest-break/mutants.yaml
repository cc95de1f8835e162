- line: int busyUntil = meetings[0][0];
  mutant: int busyUntil = meetings[0][1];
  reason: either way, the first meeting has no break before it and moves busyUntil to its end
