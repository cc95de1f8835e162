- line: balance += change;
  mutant: balance -= change;
  reason: negating every balance doesn't change which ones are equal
