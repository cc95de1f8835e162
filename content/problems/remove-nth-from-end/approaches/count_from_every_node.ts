function removeNthFromEnd(head: ListNode | null, n: number): ListNode | null {
  const dummy = new ListNode(0, head);
  let before = dummy;
  while (countAfter(before.next!) !== n - 1) before = before.next!;
  before.next = before.next!.next;
  return dummy.next;
}

function countAfter(node: ListNode): number {
  let count = 0;
  while (node.next) {
    count++;
    node = node.next;
  }
  return count;
}
