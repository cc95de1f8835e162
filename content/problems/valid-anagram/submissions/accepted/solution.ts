function isAnagram(first: string, second: string): boolean {
  // Count in the first string minus count in the second.
  const surplus = new Map<string, number>();
  for (const character of first) surplus.set(character, (surplus.get(character) ?? 0) + 1);
  for (const character of second) surplus.set(character, (surplus.get(character) ?? 0) - 1);
  return [...surplus.values()].every((count) => count === 0);
}
