- mutant: ELSE 2
  reason: any positive mark gives each session its own running sum
