function detectCycle(head: ListNode | null): ListNode | null {
  let slow = head;
  let fast = head;
  do {
    if (!fast || !fast.next) return null;
    slow = slow!.next;
    fast = fast.next.next;
  } while (slow !== fast);
  // Floyd: the distance from the head to the start of the cycle equals the distance from the
  // meeting point to the start, except for full rounds.
  for (let node = head; node !== slow; node = node!.next) {
    slow = slow!.next;
  }
  return slow;
}
