function reorderList(head: ListNode | null): void {
  let middle = head!;
  for (let fast = head; fast && fast.next; fast = fast.next.next) {
    middle = middle.next!;
  }
  let back = reversed(middle.next);
  middle.next = null; // otherwise the list would have a cycle
  let front = head!;
  while (back) {
    const nextBack: ListNode | null = back.next;
    back.next = front.next;
    front.next = back;
    front = back.next!;
    back = nextBack;
  }
}

function reversed(node: ListNode | null): ListNode | null {
  let done: ListNode | null = null;
  while (node) {
    const next: ListNode | null = node.next;
    node.next = done;
    done = node;
    node = next;
  }
  return done;
}
