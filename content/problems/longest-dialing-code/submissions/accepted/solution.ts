class TrieNode {
  children = new Map<string, TrieNode>();
  isCode = false;
}

function longestCodes(codes: string[], numbers: string[]): string[] {
  const root = new TrieNode();
  for (const code of codes) {
    let node = root;
    for (const digit of code) {
      if (!node.children.has(digit)) node.children.set(digit, new TrieNode());
      node = node.children.get(digit)!;
    }
    node.isCode = true;
  }

  function lookUp(phone: string): string {
    let longest = 0;
    let node = root;
    for (let i = 0; i < phone.length; i++) {
      if (!node.children.has(phone[i])) break;
      node = node.children.get(phone[i])!;
      if (node.isCode) longest = i + 1;
    }
    return phone.slice(0, longest);
  }

  return numbers.map(lookUp);
}
