// Compares each word with the first one of every group.
function groupAnagrams(strs: string[]): string[][] {
  const groups: string[][] = [];
  for (const word of strs) {
    const letters = countLetters(word);
    const match = groups.find((group) =>
      countLetters(group[0]).every((count, i) => count === letters[i]),
    );
    if (match) {
      match.push(word);
    } else {
      groups.push([word]);
    }
  }
  return groups;
}

function countLetters(word: string): number[] {
  const counts = new Array<number>(26).fill(0);
  for (const letter of word) counts[letter.charCodeAt(0) - "a".charCodeAt(0)]++;
  return counts;
}
