- line: 'for (int job = 0; job < n; job++) {'
  mutant: 'for (int job = 0; job <= n; job++) {'
  reason: the extra list is never read
