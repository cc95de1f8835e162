- line: 'for (int service = 0; service < n; service++) {'
  mutant: 'for (int service = 0; service <= n; service++) {'
  reason: the extra list is never read
