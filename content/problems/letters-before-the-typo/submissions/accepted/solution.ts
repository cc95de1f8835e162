class TrieNode {
  children = new Map<string, TrieNode>();
}

function lettersBeforeTypo(words: string[], typed: string[]): number[] {
  const root = new TrieNode();
  for (const word of words) {
    let node = root;
    for (const char of word) {
      if (!node.children.has(char)) node.children.set(char, new TrieNode());
      node = node.children.get(char)!;
    }
  }

  function lookUp(text: string): number {
    let node = root;
    for (let i = 0; i < text.length; i++) {
      if (!node.children.has(text[i])) return i;
      node = node.children.get(text[i])!;
    }
    return text.length;
  }

  return typed.map(lookUp);
}
