class TrieNode {
  readonly children = new Map<string, TrieNode>();
  words = 0; // number of words with this prefix; never 0, except in the root
  isWord = false;
}

class Trie {
  private readonly root = new TrieNode();

  insert(word: string): void {
    if (this.search(word)) return;
    let node = this.root;
    for (const letter of word) {
      if (!node.children.has(letter)) node.children.set(letter, new TrieNode());
      node = node.children.get(letter)!;
      node.words++;
    }
    node.isWord = true;
  }

  search(word: string): boolean {
    return this.find(word)?.isWord ?? false;
  }

  startsWith(prefix: string): boolean {
    return this.find(prefix) !== undefined;
  }

  delete(word: string): boolean {
    if (!this.search(word)) return false;
    let node = this.root;
    for (const letter of word) {
      const child = node.children.get(letter)!;
      if (--child.words === 0) {
        node.children.delete(letter); // this also removes the rest of the word
        return true;
      }
      node = child;
    }
    node.isWord = false;
    return true;
  }

  private find(prefix: string): TrieNode | undefined {
    let node: TrieNode | undefined = this.root;
    for (const letter of prefix) node = node?.children.get(letter);
    return node;
  }
}
