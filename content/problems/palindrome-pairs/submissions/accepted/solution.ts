function palindromePairs(words: string[]): number {
  const counts = new Map<string, number>(); // of the reversed words
  for (const word of words) {
    const reversed = [...word].reverse().join("");
    counts.set(reversed, (counts.get(reversed) ?? 0) + 1);
  }
  let pairs = 0;
  for (const word of words) {
    for (let cut = 0; cut <= word.length; cut++) {
      const left = word.slice(0, cut);
      const right = word.slice(cut);
      if (isPalindrome(right)) pairs += counts.get(left) ?? 0; // partners after this word
      // Partners before this word. Those of equal length were counted above.
      if (cut > 0 && isPalindrome(left)) pairs += counts.get(right) ?? 0;
    }
    if (isPalindrome(word)) pairs--; // don't pair a word with itself
  }
  return pairs;
}

function isPalindrome(text: string): boolean {
  for (let i = 0, j = text.length - 1; i < j; i++, j--) {
    if (text[i] !== text[j]) return false;
  }
  return true;
}
