// The letters on the keys 2 to 9.
const LETTERS = ["abc", "def", "ghi", "jkl", "mno", "pqrs", "tuv", "wxyz"];

function letterCombinations(digits: string): string[] {
  const words: string[] = [];

  // Adds all words that start with this prefix.
  function extend(prefix: string): void {
    if (prefix.length === digits.length) {
      words.push(prefix);
      return;
    }
    const digit = Number(digits[prefix.length]);
    for (const letter of LETTERS[digit - 2]) extend(prefix + letter);
  }

  extend("");
  return words;
}
