function fillBits(pattern: string): string[] {
  const found: string[] = [];
  const path: string[] = [];

  function explore(i: number): void {
    if (i === pattern.length) {
      found.push(path.join(""));
      return;
    }
    const options = pattern[i] === "?" ? "01" : pattern[i];
    for (const bit of options) {
      path.push(bit);
      explore(i + 1);
      path.pop();
    }
  }

  explore(0);
  return found;
}
