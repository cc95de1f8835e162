function expand(s: string): string[] {
  const options: string[][] = [];
  let start = 0;
  while (start < s.length) {
    const last = s[start] === "{" ? s.indexOf("}", start) : start;
    const letters = last > start ? s.slice(start + 1, last).split(",") : [s[start]];
    options.push(letters.sort());
    start = last + 1;
  }
  const words: string[] = [];

  function build(word: string): void {
    if (word.length === options.length) {
      words.push(word);
      return;
    }
    for (const letter of options[word.length]) build(word + letter);
  }

  build("");
  return words;
}
