function isNStraightHand(hand: number[], groupSize: number): boolean {
  const counts = new Map<number, number>();
  for (const card of hand) counts.set(card, (counts.get(card) ?? 0) + 1);
  for (const first of [...counts.keys()].sort((a, b) => a - b)) {
    const runs = counts.get(first)!;
    if (runs === 0) continue;
    for (let card = first; card < first + groupSize; card++) {
      const left = (counts.get(card) ?? 0) - runs;
      if (left < 0) return false;
      counts.set(card, left);
    }
  }
  return true;
}
