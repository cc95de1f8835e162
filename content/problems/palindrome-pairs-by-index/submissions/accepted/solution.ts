function palindromePairs(words: string[]): number[][] {
  const reversed = new Map(words.map((word, i) => [[...word].reverse().join(""), i]));
  const pairs: number[][] = [];
  for (const [i, word] of words.entries()) {
    for (let cut = 0; cut <= word.length; cut++) {
      const prefix = word.slice(0, cut);
      const suffix = word.slice(cut);
      if (isPalindrome(suffix)) {
        const right = reversed.get(prefix);
        if (right !== undefined && right !== i) pairs.push([i, right]);
      }
      if (cut > 0 && isPalindrome(prefix)) {
        const left = reversed.get(suffix);
        if (left !== undefined) pairs.push([left, i]);
      }
    }
  }
  return pairs;
}

function isPalindrome(text: string): boolean {
  for (let i = 0, j = text.length - 1; i < j; i++, j--) {
    if (text[i] !== text[j]) return false;
  }
  return true;
}
