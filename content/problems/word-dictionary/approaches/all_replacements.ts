const LETTERS = "abcdefghijklmnopqrstuvwxyz";

class WordDictionary {
  private words = new Set<string>();

  addWord(word: string): void {
    this.words.add(word);
  }

  search(word: string): boolean {
    if (!word.includes(".")) return this.words.has(word);
    // Replace the first dot, and leave the others to the recursion.
    for (const letter of LETTERS) {
      if (this.search(word.replace(".", letter))) return true;
    }
    return false;
  }
}
