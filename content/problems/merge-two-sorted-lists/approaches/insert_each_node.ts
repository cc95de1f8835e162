function mergeTwoLists(list1: ListNode | null, list2: ListNode | null): ListNode | null {
  const dummy = new ListNode(0, list1);
  while (list2) {
    const node = list2;
    list2 = list2.next;
    let before = dummy;
    while (before.next && before.next.val <= node.val) before = before.next;
    node.next = before.next;
    before.next = node;
  }
  return dummy.next;
}
