function alienOrder(words: string[]): string {
  const before = new Map<string, Set<string>>(); // letters before each letter
  for (const word of words) {
    for (const letter of word) {
      if (!before.has(letter)) before.set(letter, new Set());
    }
  }
  for (let i = 1; i < words.length; i++) {
    const previous = words[i - 1];
    const word = words[i];
    let at = 0;
    while (at < previous.length && previous[at] === word[at]) at++;
    if (at === previous.length) continue;
    if (at === word.length) return ""; // the shorter word has to come first
    before.get(word[at])!.add(previous[at]);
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
