function isAnagram(s: string, t: string): boolean {
  return sorted(s) === sorted(t);
}

function sorted(text: string): string {
  return [...text].sort().join("");
}
