function cancelsOut(changes: number[]): boolean {
  let balance = 0;
  const seen = new Set([0]); // the empty prefix
  for (const change of changes) {
    balance += change;
    if (seen.has(balance)) return true;
    seen.add(balance);
  }
  return false;
}
