function containsDuplicate(invoices: number[]): boolean {
  const seen = new Uint8Array(100_000); // a byte per number: JavaScript has no bit set
  for (const invoice of invoices) {
    if (seen[invoice]) return true;
    seen[invoice] = 1;
  }
  return false;
}
