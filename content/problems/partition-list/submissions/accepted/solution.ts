function partition(head: ListNode | null, x: number): ListNode | null {
  const lowDummy = new ListNode();
  const highDummy = new ListNode();
  let low = lowDummy;
  let high = highDummy;
  for (let node = head; node; node = node.next) {
    if (node.val < x) {
      low.next = node;
      low = node;
    } else {
      high.next = node;
      high = node;
    }
  }
  high.next = null; // it may still point into the low list
  low.next = highDummy.next;
  return lowDummy.next;
}
