function reorderList(head: ListNode | null): void {
  let first = head;
  while (first && first.next && first.next.next) {
    let beforeLast: ListNode = first;
    while (beforeLast.next!.next) beforeLast = beforeLast.next!;
    const last: ListNode = beforeLast.next!;
    beforeLast.next = null;
    last.next = first.next;
    first.next = last;
    first = last.next;
  }
}
