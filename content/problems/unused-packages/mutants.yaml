- line: 'for (int pkg = 0; pkg < n; pkg++) {'
  mutant: 'for (int pkg = 0; pkg <= n; pkg++) {'
  reason: the extra list is never read
