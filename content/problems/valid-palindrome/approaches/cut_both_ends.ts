function isPalindrome(s: string): boolean {
  let text = s.toLowerCase().replace(/[^a-z0-9]/g, "");
  while (text.length > 1) {
    if (text[0] !== text.at(-1)) return false;
    text = text.slice(1, -1);
  }
  return true;
}
