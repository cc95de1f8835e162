- line: return memo.get(i);
  mutant: return false;
  reason: the first true result ends the search, so only false results are ever looked up
