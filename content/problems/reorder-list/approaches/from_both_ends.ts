function reorderList(head: ListNode | null): void {
  const nodes: ListNode[] = [];
  for (let node = head!.next; node; node = node.next) nodes.push(node);
  let front = 0; // an index, because shift() can take O(n) time
  let back = nodes.length - 1;
  let tail = head!;
  for (let fromBack = true; front <= back; fromBack = !fromBack) {
    tail.next = fromBack ? nodes[back--] : nodes[front++];
    tail = tail.next;
  }
  tail.next = null;
}
