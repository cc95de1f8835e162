function rotateRight(head: ListNode | null, k: number): ListNode | null {
  if (!head) return null;
  let length = 1;
  let tail = head;
  while (tail.next) {
    tail = tail.next;
    length++;
  }
  tail.next = head; // closes the ring
  for (let i = k % length; i < length; i++) tail = tail.next!;
  const first = tail.next;
  tail.next = null;
  return first;
}
