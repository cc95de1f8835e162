function reverseList(head: ListNode | null): ListNode | null {
  let reversed: ListNode | null = null;
  let node = head;
  while (node) {
    const next: ListNode | null = node.next;
    node.next = reversed;
    reversed = node;
    node = next;
  }
  return reversed;
}
