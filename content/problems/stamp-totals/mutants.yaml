- line: reachable[0] = true;
  mutant: reachable[1] = true;
  reason: every total shifts up by one, so the count gains the empty selection and loses the full one
