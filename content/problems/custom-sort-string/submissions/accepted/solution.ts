function customSortString(order: string, s: string): string {
  const counts = new Map<string, number>();
  for (const letter of s) counts.set(letter, (counts.get(letter) ?? 0) + 1);
  let result = "";
  for (const letter of order) {
    result += letter.repeat(counts.get(letter) ?? 0);
    counts.delete(letter);
  }
  for (const [letter, count] of counts) result += letter.repeat(count);
  return result;
}
