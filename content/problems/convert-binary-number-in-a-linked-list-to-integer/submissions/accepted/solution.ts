function getDecimalValue(head: ListNode | null): number {
  let number = 0;
  for (let node = head; node; node = node.next) {
    number = 2 * number + node.val;
  }
  return number;
}
