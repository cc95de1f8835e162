const LETTERS = 26;
const A = "a".charCodeAt(0);

function findAnagrams(s: string, p: string): number[] {
  const wanted = new Array<number>(LETTERS).fill(0);
  for (let i = 0; i < p.length; i++) wanted[p.charCodeAt(i) - A]++;
  const window = new Array<number>(LETTERS).fill(0);
  const starts: number[] = [];
  for (let end = 0; end < s.length; end++) {
    window[s.charCodeAt(end) - A]++;
    const start = end - p.length + 1;
    if (start >= 0) {
      if (window.every((count, letter) => count === wanted[letter])) starts.push(start);
      window[s.charCodeAt(start) - A]--;
    }
  }
  return starts;
}
