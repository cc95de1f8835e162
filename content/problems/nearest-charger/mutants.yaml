- line: 'seen[0][0] = true;'
  mutant: ';'
  reason: the start enters the queue once more, when all of its neighbors are already marked
- line: 'seen[0][0] = true;'
  mutant: 'seen[0][0] = false;'
  reason: the start enters the queue once more, when all of its neighbors are already marked
