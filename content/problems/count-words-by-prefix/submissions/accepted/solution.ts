class TrieNode {
  children = new Map<string, TrieNode>();
  count = 0; // words that start with this prefix
}

function countByPrefix(words: string[], prefixes: string[]): number[] {
  const root = new TrieNode();
  for (const word of words) {
    let node = root;
    for (const char of word) {
      if (!node.children.has(char)) node.children.set(char, new TrieNode());
      node = node.children.get(char)!;
      node.count++;
    }
  }

  function lookUp(prefix: string): number {
    let node = root;
    for (const char of prefix) {
      if (!node.children.has(char)) return 0;
      node = node.children.get(char)!;
    }
    return node.count;
  }

  return prefixes.map(lookUp);
}
