function reorganizeString(s: string): string {
  const counts = new Map<string, number>();
  for (const letter of s) counts.set(letter, (counts.get(letter) ?? 0) + 1);
  const letters = [...counts].sort((a, b) => b[1] - a[1]);
  if (2 * letters[0][1] > s.length + 1) return "";
  const result = new Array<string>(s.length);
  let position = 0;
  for (const [letter, count] of letters) {
    for (let copy = 0; copy < count; copy++) {
      result[position] = letter;
      position += 2;
      if (position >= result.length) position = 1;
    }
  }
  return result.join("");
}
