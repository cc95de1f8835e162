function copyRandomList(head: RandomNode | null): RandomNode | null {
  const copies = new Map<RandomNode | null, RandomNode>();
  for (let node = head; node; node = node.next) {
    copies.set(node, new RandomNode(node.val));
  }
  for (let node = head; node; node = node.next) {
    const copy = copies.get(node)!;
    copy.next = copies.get(node.next) ?? null;
    copy.random = copies.get(node.random) ?? null;
  }
  return copies.get(head) ?? null;
}
