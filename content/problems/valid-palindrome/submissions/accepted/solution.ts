const LETTER_OR_DIGIT = /[a-z0-9]/i;

function isPalindrome(text: string): boolean {
  let left = 0;
  let right = text.length - 1;
  while (left < right) {
    if (!LETTER_OR_DIGIT.test(text[left])) {
      left++;
    } else if (!LETTER_OR_DIGIT.test(text[right])) {
      right--;
    } else if (text[left].toLowerCase() !== text[right].toLowerCase()) {
      return false;
    } else {
      left++;
      right--;
    }
  }
  return true;
}
