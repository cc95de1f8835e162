function isPalindrome(head: ListNode | null): boolean {
  let reversed: ListNode | null = null; // the first half, reversed
  let rest = head;
  let fast = head;
  while (fast && fast.next) {
    fast = fast.next.next;
    const node: ListNode = rest!;
    rest = node.next;
    node.next = reversed;
    reversed = node;
  }
  if (fast) rest = rest!.next; // skip the middle node
  while (rest && reversed) {
    if (rest.val !== reversed.val) return false;
    rest = rest.next;
    reversed = reversed.next;
  }
  return true;
}
