function nextGreatestLetter(letters: string[], target: string): string {
  let low = 0;
  let high = letters.length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (letters[middle] > target) {
      high = middle;
    } else {
      low = middle + 1;
    }
  }
  return letters[low % letters.length];
}
