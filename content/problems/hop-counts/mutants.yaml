- line: 'for (int router = 0; router < n; router++) {'
  mutant: 'for (int router = 0; router <= n; router++) {'
  reason: the extra list is never read
