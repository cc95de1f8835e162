function minWindow(s: string, t: string): string {
  const needed = new Map<string, number>();
  for (const letter of t) needed.set(letter, (needed.get(letter) ?? 0) + 1);
  let best = "";
  for (let start = 0; start < s.length; start++) {
    const counts = new Map<string, number>();
    let missing = t.length;
    for (let end = start; end < s.length; end++) {
      const letter = s[end];
      const count = (counts.get(letter) ?? 0) + 1;
      counts.set(letter, count);
      if (count <= (needed.get(letter) ?? 0)) missing--;
      if (missing === 0) {
        if (best === "" || end - start + 1 < best.length) best = s.slice(start, end + 1);
        break;
      }
    }
  }
  return best;
}
