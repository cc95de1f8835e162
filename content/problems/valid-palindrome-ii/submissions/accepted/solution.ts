function validPalindrome(s: string): boolean {
  for (let left = 0, right = s.length - 1; left < right; left++, right--) {
    if (s[left] !== s[right]) {
      return isPalindrome(s, left + 1, right) || isPalindrome(s, left, right - 1);
    }
  }
  return true;
}

function isPalindrome(s: string, left: number, right: number): boolean {
  for (; left < right; left++, right--) {
    if (s[left] !== s[right]) return false;
  }
  return true;
}
