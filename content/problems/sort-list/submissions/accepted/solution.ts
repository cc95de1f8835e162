function sortList(head: ListNode | null): ListNode | null {
  if (!head || !head.next) return head;
  let middle = head;
  let fast: ListNode | null = head.next;
  while (fast && fast.next) {
    middle = middle.next!;
    fast = fast.next.next;
  }
  const secondHalf = middle.next;
  middle.next = null;
  return merge(sortList(head), sortList(secondHalf));
}

function merge(first: ListNode | null, second: ListNode | null): ListNode | null {
  const dummy = new ListNode();
  let tail = dummy;
  while (first && second) {
    if (first.val <= second.val) {
      tail.next = first;
      first = first.next;
    } else {
      tail.next = second;
      second = second.next;
    }
    tail = tail.next;
  }
  tail.next = first ?? second;
  return dummy.next;
}
