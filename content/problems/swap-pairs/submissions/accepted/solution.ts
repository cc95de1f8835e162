function swapPairs(head: ListNode | null): ListNode | null {
  const dummy = new ListNode(0, head);
  let before = dummy;
  while (before.next && before.next.next) {
    const first = before.next;
    const second = before.next.next;
    first.next = second.next;
    second.next = first;
    before.next = second;
    before = first;
  }
  return dummy.next;
}
