function oddEvenList(head: ListNode | null): ListNode | null {
  if (!head) return null;
  let odd = head;
  const firstEven = head.next;
  let even = firstEven;
  while (even && even.next) {
    odd.next = even.next;
    odd = odd.next;
    even.next = odd.next;
    even = even.next;
  }
  odd.next = firstEven;
  return head;
}
