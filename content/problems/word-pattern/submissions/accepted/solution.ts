function wordPattern(pattern: string, s: string): boolean {
  const words = s.split(" ");
  if (words.length !== pattern.length) return false;
  const wordOf = new Map<string, string>();
  const letterOf = new Map<string, string>();
  for (const [i, word] of words.entries()) {
    const letter = pattern[i];
    if (!wordOf.has(letter)) wordOf.set(letter, word);
    if (!letterOf.has(word)) letterOf.set(word, letter);
    if (wordOf.get(letter) !== word || letterOf.get(word) !== letter) return false;
  }
  return true;
}
