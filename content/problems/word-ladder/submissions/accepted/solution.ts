function ladderLength(beginWord: string, endWord: string, wordList: string[]): number {
  const unvisited = new Set(wordList);
  let level = [beginWord];
  for (let length = 1; level.length > 0; length++) {
    const next: string[] = [];
    for (const word of level) {
      if (word === endWord) return length;
      for (let i = 0; i < word.length; i++) {
        const before = word.slice(0, i);
        const after = word.slice(i + 1);
        for (const letter of "abcdefghijklmnopqrstuvwxyz") {
          const neighbor = before + letter + after;
          if (unvisited.delete(neighbor)) next.push(neighbor);
        }
      }
    }
    level = next;
  }
  return 0;
}
