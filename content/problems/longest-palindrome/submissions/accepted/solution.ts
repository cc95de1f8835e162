function longestPalindrome(s: string): number {
  const withoutPartner = new Set<string>();
  let paired = 0;
  for (const letter of s) {
    if (withoutPartner.delete(letter)) {
      paired += 2;
    } else {
      withoutPartner.add(letter);
    }
  }
  return withoutPartner.size === 0 ? paired : paired + 1;
}
