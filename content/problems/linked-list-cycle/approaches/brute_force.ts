function hasCycle(head: ListNode | null): boolean {
  const visited: ListNode[] = [];
  for (let node = head; node; node = node.next) {
    if (visited.includes(node)) return true; // scans the array
    visited.push(node);
  }
  return false;
}
