// Tries every order of the letters.
function alienOrder(words: string[]): string {
  const letters = [...new Set(words.join(""))]; // without duplicates
  return search("", letters, words);
}

// Tries every way to continue the order with the remaining letters.
function search(order: string, letters: string[], words: string[]): string {
  if (letters.length === 0) return isSorted(words, order) ? order : "";
  for (const letter of letters) {
    const rest = letters.filter((other) => other !== letter);
    const found = search(order + letter, rest, words);
    if (found !== "") return found;
  }
  return "";
}

function isSorted(words: string[], order: string): boolean {
  const translate = (letter: string) => "abcdefghijklmnopqrstuvwxyz"[order.indexOf(letter)];
  const translated = words.map((word) => [...word].map(translate).join(""));
  return translated.every((word, i) => i === 0 || translated[i - 1] <= word);
}
