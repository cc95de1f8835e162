// Reverses the rest of the list, then appends the head to it.
function reverseList(head: ListNode | null): ListNode | null {
  if (!head || !head.next) return head;
  const reversedPart = reverseList(head.next);
  head.next.next = head;
  head.next = null;
  return reversedPart;
}
