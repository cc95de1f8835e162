function isMatch(s: string, p: string): boolean {
  const n = s.length;
  const m = p.length;
  // For each pair of suffixes.
  const matches = Array.from({ length: n + 1 }, () => new Array<boolean>(m + 1).fill(false));
  matches[n][m] = true;
  for (let i = n; i >= 0; i--) {
    for (let j = m - 1; j >= 0; j--) {
      const first = i < n && (p[j] === "." || p[j] === s[i]);
      if (p[j + 1] === "*") matches[i][j] = matches[i][j + 2] || (first && matches[i + 1][j]);
      else matches[i][j] = first && matches[i + 1][j + 1];
    }
  }
  return matches[0][0];
}
