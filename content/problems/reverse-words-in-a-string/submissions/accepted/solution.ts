function reverseWords(s: string): string {
  const words: string[] = [];
  let end = s.length; // just past the current word
  for (let i = s.length - 1; i >= 0; i--) {
    if (s[i] === " ") end = i;
    else if (i === 0 || s[i - 1] === " ") words.push(s.slice(i, end));
  }
  return words.join(" ");
}
