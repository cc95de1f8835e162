function countPalindromePaths(parent: number[], s: string): number {
  const children: number[][] = parent.map(() => []);
  for (let node = 1; node < parent.length; node++) children[parent[node]].push(node);
  const masks = new Int32Array(parent.length);
  const seen = new Map<number, number>();
  const queue = [0]; // grows during the loop
  let pairs = 0;
  for (const node of queue) {
    const mask = masks[node];
    const same = seen.get(mask) ?? 0;
    pairs += same;
    for (let letter = 0; letter < 26; letter++) {
      pairs += seen.get(mask ^ (1 << letter)) ?? 0;
    }
    seen.set(mask, same + 1);
    for (const child of children[node]) {
      masks[child] = mask ^ (1 << (s.charCodeAt(child) - "a".charCodeAt(0)));
      queue.push(child);
    }
  }
  return pairs;
}
