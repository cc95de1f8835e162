function occurrences(text: string, pattern: string): number[] {
  const border = borders(pattern);
  const found: number[] = [];
  let matched = 0; // length of the longest prefix of the pattern that ends here
  for (let i = 0; i < text.length; i++) {
    while (matched > 0 && (matched === pattern.length || pattern[matched] !== text[i])) {
      matched = border[matched];
    }
    if (pattern[matched] === text[i]) matched++;
    if (matched === pattern.length) found.push(i - matched + 1);
  }
  return found;
}

// KMP prefix function: for each q, the length of the longest proper prefix of the first q
// characters that's also a suffix.
function borders(pattern: string): number[] {
  const border = new Array<number>(pattern.length + 1).fill(0);
  let length = 0;
  for (let q = 2; q <= pattern.length; q++) {
    while (length > 0 && pattern[length] !== pattern[q - 1]) length = border[length];
    if (pattern[length] === pattern[q - 1]) length++;
    border[q] = length;
  }
  return border;
}
