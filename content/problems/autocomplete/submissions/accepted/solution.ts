type Query = { text: string; weight: number };

const SHOWN = 3;

class TrieNode {
  readonly children = new Map<string, TrieNode>();
  readonly best: Query[] = []; // the top queries below this node

  // Weights only grow, so a dropped query can't return until its own weight changes.
  offer(query: Query): void {
    if (!this.best.includes(query)) this.best.push(query);
    this.best.sort((a, b) => b.weight - a.weight || (a.text < b.text ? -1 : 1));
    if (this.best.length > SHOWN) this.best.pop();
  }
}

class Autocomplete {
  private readonly queries = new Map<string, Query>();
  private readonly root = new TrieNode();

  add(query: string, weight: number): void {
    const entry = this.queries.get(query) ?? { text: query, weight: 0 };
    this.queries.set(query, entry);
    entry.weight += weight;
    let node = this.root;
    for (const letter of query) {
      if (!node.children.has(letter)) node.children.set(letter, new TrieNode());
      node = node.children.get(letter)!;
      node.offer(entry);
    }
  }

  top(prefix: string): string[] {
    let node = this.root;
    for (const letter of prefix) {
      const child = node.children.get(letter);
      if (!child) return [];
      node = child;
    }
    return node.best.map((query) => query.text);
  }
}
