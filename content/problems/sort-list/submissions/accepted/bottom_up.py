class Solution:
    def sort_list(self, head: ListNode | None) -> ListNode | None:
        length = 0
        node = head
        while node:
            length += 1
            node = node.next
        dummy = ListNode(0, head)
        size = 1  # merge neighboring parts of 1 node, then of 2, 4, and so on
        while size < length:
            tail, rest = dummy, dummy.next
            while rest:
                first = rest
                second = cut(first, size)
                rest = cut(second, size)
                tail = merge(tail, first, second)
            size *= 2
        return dummy.next


def cut(node: ListNode | None, size: int) -> ListNode | None:
    """Ends the list after size nodes, and returns the rest."""
    while node and size > 1:
        node = node.next
        size -= 1
    if not node:
        return None
    rest, node.next = node.next, None
    return rest


def merge(tail: ListNode, first: ListNode | None, second: ListNode | None) -> ListNode:
    """Appends the merged lists to tail, and returns the new tail."""
    while first and second:
        if first.val <= second.val:
            tail.next, first = first, first.next
        else:
            tail.next, second = second, second.next
        tail = tail.next
    tail.next = first or second
    while tail.next:
        tail = tail.next
    return tail
