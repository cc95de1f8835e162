function numDecodings(s: string): number {
  let previous = 1; // ways for the digits before the last one
  let ways = s[0] === "0" ? 0 : 1; // ways for the digits so far
  for (let i = 1; i < s.length; i++) {
    const pair = Number(s[i - 1] + s[i]);
    let next = s[i] === "0" ? 0 : ways;
    if (pair >= 10 && pair <= 26) next += previous;
    previous = ways;
    ways = next;
  }
  return ways;
}
