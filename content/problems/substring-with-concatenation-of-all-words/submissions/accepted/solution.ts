function findSubstring(s: string, words: string[]): number[] {
  const width = words[0].length;
  const needed = new Map<string, number>();
  for (const word of words) needed.set(word, (needed.get(word) ?? 0) + 1);
  const starts: number[] = [];
  for (let offset = 0; offset < width; offset++) {
    const window = new Map<string, number>();
    let left = offset;
    for (let right = offset + width; right <= s.length; right += width) {
      const word = s.slice(right - width, right);
      window.set(word, (window.get(word) ?? 0) + 1);
      while (window.get(word)! > (needed.get(word) ?? 0)) {
        const dropped = s.slice(left, left + width);
        window.set(dropped, window.get(dropped)! - 1);
        left += width;
      }
      if (right - left === width * words.length) starts.push(left);
    }
  }
  return starts;
}
