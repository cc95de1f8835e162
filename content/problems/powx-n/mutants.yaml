- line: 'double base = n < 0 ? 1 / x : x;'
  mutant: 'double base = n <= 0 ? 1 / x : x;'
  reason: the loop never uses the base if n is 0
- line: 'double base = n < 0 ? 1 / x : x;'
  mutant: 'double base = n < 1 ? 1 / x : x;'
  reason: the loop never uses the base if n is 0
