class WordDictionary {
  private words = new Set<string>();

  addWord(word: string): void {
    this.words.add(word);
  }

  search(word: string): boolean {
    const pattern = new RegExp(`^${word}$`); // a dot matches any letter
    for (const stored of this.words) {
      if (pattern.test(stored)) return true;
    }
    return false;
  }
}
