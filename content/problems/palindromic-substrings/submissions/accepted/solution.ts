function countSubstrings(s: string): number {
  let count = 0;
  for (let center = 0; center < s.length; center++) {
    count += around(s, center, center) + around(s, center, center + 1);
  }
  return count;
}

// Counts the palindromes around a letter (left === right) or a gap (left + 1 === right).
function around(s: string, left: number, right: number): number {
  let count = 0;
  while (left >= 0 && right < s.length && s[left] === s[right]) {
    count++;
    left--;
    right++;
  }
  return count;
}
