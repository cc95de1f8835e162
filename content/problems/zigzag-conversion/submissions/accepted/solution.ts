function convert(s: string, numRows: number): string {
  const rows = new Array<string>(numRows).fill("");
  const period = Math.max(1, 2 * numRows - 2);
  for (let i = 0; i < s.length; i++) {
    const phase = i % period;
    rows[Math.min(phase, period - phase)] += s[i];
  }
  return rows.join("");
}
