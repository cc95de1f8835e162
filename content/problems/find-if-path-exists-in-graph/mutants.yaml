- line: 'for (int node = 0; node < n; node++) {'
  mutant: 'for (int node = 0; node <= n; node++) {'
  reason: the extra list is never read
