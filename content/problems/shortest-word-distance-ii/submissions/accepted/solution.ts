class WordDistance {
  private readonly indices = new Map<string, number[]>();

  constructor(wordsDict: string[]) {
    for (const [i, word] of wordsDict.entries()) {
      if (!this.indices.has(word)) this.indices.set(word, []);
      this.indices.get(word)!.push(i);
    }
  }

  shortest(word1: string, word2: string): number {
    const first = this.indices.get(word1)!;
    const second = this.indices.get(word2)!;
    let best = Infinity;
    let i = 0;
    let j = 0;
    while (i < first.length && j < second.length) {
      best = Math.min(best, Math.abs(first[i] - second[j]));
      if (first[i] < second[j]) i++;
      else j++;
    }
    return best;
  }
}
