function longestCommonPrefix(strs: string[]): string {
  const first = strs[0];
  let shared = first.length;
  for (const word of strs) {
    let i = 0;
    while (i < shared && i < word.length && word[i] === first[i]) i++;
    shared = i;
  }
  return first.slice(0, shared);
}
