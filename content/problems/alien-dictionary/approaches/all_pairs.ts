function alienOrder(words: string[]): string {
  const before = new Map<string, Set<string>>(); // the letters that come before each letter
  for (const word of words) {
    for (const letter of word) {
      if (!before.has(letter)) before.set(letter, new Set());
    }
  }
  for (let i = 0; i < words.length; i++) {
    for (let j = i + 1; j < words.length; j++) {
      const earlier = words[i];
      const later = words[j];
      const shorter = Math.min(earlier.length, later.length);
      let at = 0;
      while (at < shorter && earlier[at] === later[at]) at++;
      if (at < shorter) {
        before.get(later[at])!.add(earlier[at]);
      } else if (earlier.length > later.length) {
        return ""; // the shorter word has to come first
      }
    }
  }

  let order = "";
  while (before.size > 0) {
    const available = [...before.keys()].find((letter) => before.get(letter)!.size === 0);
    if (available === undefined) return ""; // the remaining letters form a cycle
    order += available;
    before.delete(available);
    for (const others of before.values()) others.delete(available);
  }
  return order;
}
