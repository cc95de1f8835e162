function canConstruct(ransomNote: string, magazine: string): boolean {
  const available = new Map<string, number>();
  for (const letter of magazine) available.set(letter, (available.get(letter) ?? 0) + 1);
  for (const letter of ransomNote) {
    const left = available.get(letter) ?? 0;
    if (left === 0) return false;
    available.set(letter, left - 1);
  }
  return true;
}
