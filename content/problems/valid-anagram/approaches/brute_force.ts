function isAnagram(s: string, t: string): boolean {
  let left = t;
  for (const character of s) {
    if (!left.includes(character)) return false;
    left = left.replace(character, ""); // only the first occurrence
  }
  return left === "";
}
