function checkValidString(s: string): boolean {
  // How many parentheses can be open: any number from the lowest to the highest.
  let lowest = 0;
  let highest = 0;
  for (const character of s) {
    lowest += character === "(" ? 1 : -1;
    highest += character === ")" ? -1 : 1;
    if (highest < 0) return false;
    lowest = Math.max(lowest, 0);
  }
  return lowest === 0;
}
