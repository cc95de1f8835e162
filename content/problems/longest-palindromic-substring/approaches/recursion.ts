function longestPalindrome(s: string): string {
  // Whether the characters from `first` to `last` form a palindrome.
  function isPalindrome(first: number, last: number): boolean {
    if (first >= last) return true;
    return s[first] === s[last] && isPalindrome(first + 1, last - 1);
  }

  let longest = "";
  for (let first = 0; first < s.length; first++) {
    // Only substrings longer than the best so far.
    for (let last = first + longest.length; last < s.length; last++) {
      if (isPalindrome(first, last)) longest = s.slice(first, last + 1);
    }
  }
  return longest;
}
