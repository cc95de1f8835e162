function reverseKGroup(head: ListNode | null, k: number): ListNode | null {
  const dummy = new ListNode(0, head);
  let before = dummy;
  for (let last = advance(before, k); last; last = advance(before, k)) {
    const first = before.next!;
    before.next = reverse(first, last.next);
    before = first;
  }
  return dummy.next;
}

// The node k steps after this one, or null if the list is too short.
function advance(node: ListNode | null, k: number): ListNode | null {
  for (let i = 0; i < k && node; i++) node = node.next;
  return node;
}

// Reverses the nodes from `node` up to `rest`, which follows the reversed part.
function reverse(node: ListNode | null, rest: ListNode | null): ListNode | null {
  let reversed = rest;
  while (node && node !== rest) {
    const next: ListNode | null = node.next;
    node.next = reversed;
    reversed = node;
    node = next;
  }
  return reversed;
}
