function deleteDuplicates(head: ListNode | null): ListNode | null {
  const dummy = new ListNode(0, head);
  let kept = dummy;
  while (kept.next) {
    let last: ListNode = kept.next;
    while (last.next && last.next.val === last.val) last = last.next;
    if (last === kept.next) kept = last;
    else kept.next = last.next;
  }
  return dummy.next;
}
