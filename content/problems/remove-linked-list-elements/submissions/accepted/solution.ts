function removeElements(head: ListNode | null, val: number): ListNode | null {
  const dummy = new ListNode(0, head);
  let last = dummy;
  while (last.next) {
    if (last.next.val === val) last.next = last.next.next;
    else last = last.next;
  }
  return dummy.next;
}
