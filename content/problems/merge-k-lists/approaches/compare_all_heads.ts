function mergeKLists(lists: Array<ListNode | null>): ListNode | null {
  const heads = lists.filter((head) => head !== null);
  const dummy = new ListNode();
  let tail = dummy;
  while (heads.length > 0) {
    let smallest = 0;
    for (let i = 1; i < heads.length; i++) {
      if (heads[i].val < heads[smallest].val) smallest = i;
    }
    tail.next = heads[smallest];
    tail = tail.next;
    if (tail.next) {
      heads[smallest] = tail.next;
    } else {
      heads.splice(smallest, 1);
    }
  }
  return dummy.next;
}
