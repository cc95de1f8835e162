# Wrong: looks up nodes by value, so it mixes up nodes with equal values.
class Solution:
    def copy_random_list(self, head: RandomNode | None) -> RandomNode | None:
        copies = {}
        before = tail = RandomNode()
        node = head
        while node:
            tail.next = RandomNode(node.val)
            tail = tail.next
            copies[node.val] = tail
            node = node.next
        copy, node = before.next, head
        while node:
            copy.random = copies[node.random.val] if node.random else None
            copy, node = copy.next, node.next
        return before.next
