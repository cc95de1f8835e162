class TrieNode {
  readonly children = new Map<string, TrieNode>();
  readonly top: string[] = [];

  child(c: string): TrieNode {
    if (!this.children.has(c)) this.children.set(c, new TrieNode());
    return this.children.get(c)!;
  }
}

class AutocompleteSystem {
  private readonly counts = new Map<string, number>();
  private readonly root = new TrieNode();
  private current = this.root;
  private typed = "";

  constructor(sentences: string[], times: number[]) {
    sentences.forEach((sentence, i) => this.add(sentence, times[i]));
  }

  input(c: string): string[] {
    if (c === "#") {
      this.add(this.typed, 1);
      this.typed = "";
      this.current = this.root; // whose list is always empty
    } else {
      this.typed += c;
      this.current = this.current.child(c);
    }
    return [...this.current.top];
  }

  private add(sentence: string, times: number): void {
    this.counts.set(sentence, (this.counts.get(sentence) ?? 0) + times);
    let node = this.root;
    for (const c of sentence) {
      node = node.child(c);
      if (!node.top.includes(sentence)) node.top.push(sentence);
      node.top.sort((a, b) => this.counts.get(b)! - this.counts.get(a)! || (a < b ? -1 : 1));
      if (node.top.length > 3) node.top.pop();
    }
  }
}
