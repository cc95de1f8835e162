function minAddToMakeValid(s: string): number {
  let unclosed = 0;
  let inserted = 0;
  for (const c of s) {
    if (c === "(") unclosed++;
    else if (unclosed > 0) unclosed--;
    else inserted++;
  }
  return inserted + unclosed;
}
