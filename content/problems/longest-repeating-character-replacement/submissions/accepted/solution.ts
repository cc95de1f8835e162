function characterReplacement(text: string, k: number): number {
  const counts = new Array<number>(26).fill(0);
  const letterAt = (index: number) => text.charCodeAt(index) - "A".charCodeAt(0);
  let most = 0;
  let start = 0;
  for (let end = 0; end < text.length; end++) {
    most = Math.max(most, ++counts[letterAt(end)]);
    if (end - start + 1 > most + k) {
      counts[letterAt(start)]--;
      start++;
    }
  }
  return text.length - start; // the window never gets shorter
}
