function longestPalindrome(s: string): string {
  let longest = "";
  for (let center = 0; center < s.length; center++) {
    longest = expand(s, center, center, longest);
    longest = expand(s, center, center + 1, longest);
  }
  return longest;
}

// Returns the palindrome around this center if it's longer than `longest`.
function expand(s: string, left: number, right: number, longest: string): string {
  while (left >= 0 && right < s.length && s[left] === s[right]) {
    left--;
    right++;
  }
  return right - left - 1 > longest.length ? s.slice(left + 1, right) : longest;
}
