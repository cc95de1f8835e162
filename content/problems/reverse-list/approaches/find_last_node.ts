function reverseList(head: ListNode | null): ListNode | null {
  const remaining = new ListNode(0, head);
  const dummy = new ListNode();
  let tail = dummy;
  while (remaining.next) {
    let beforeLast = remaining;
    while (beforeLast.next!.next) beforeLast = beforeLast.next!;
    tail.next = beforeLast.next;
    tail = tail.next!;
    beforeLast.next = null;
  }
  return dummy.next;
}
