function strStr(haystack: string, needle: string): number {
  const borders = new Array<number>(needle.length).fill(0);

  // Returns the length of the match after one more letter.
  function advance(matched: number, letter: string): number {
    while (matched > 0 && needle[matched] !== letter) matched = borders[matched - 1];
    return needle[matched] === letter ? matched + 1 : 0;
  }

  for (let i = 1; i < needle.length; i++) borders[i] = advance(borders[i - 1], needle[i]);
  let matched = 0;
  for (let i = 0; i < haystack.length; i++) {
    matched = advance(matched, haystack[i]);
    if (matched === needle.length) return i - matched + 1;
  }
  return -1;
}
