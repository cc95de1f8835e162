function mergeKLists(lists: Array<ListNode | null>): ListNode | null {
  while (lists.length > 1) {
    const half = Math.ceil(lists.length / 2); // if the number is odd, the middle list waits
    for (let i = half; i < lists.length; i++) {
      lists[i - half] = merge(lists[i - half], lists[i]);
    }
    lists.length = half;
  }
  return lists[0] ?? null;
}

function merge(first: ListNode | null, second: ListNode | null): ListNode | null {
  const dummy = new ListNode();
  let end = dummy;
  while (first && second) {
    if (first.val <= second.val) {
      end.next = first;
      first = first.next;
    } else {
      end.next = second;
      second = second.next;
    }
    end = end.next;
  }
  end.next = first ?? second;
  return dummy.next;
}
