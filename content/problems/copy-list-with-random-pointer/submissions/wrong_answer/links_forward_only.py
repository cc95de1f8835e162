# Wrong: loses random pointers that point to later nodes.
class Solution:
    def copy_random_list(self, head: RandomNode | None) -> RandomNode | None:
        copies = {}
        before = tail = RandomNode()
        node = head
        while node:
            tail.next = copies[node] = RandomNode(node.val)
            tail = tail.next
            tail.random = copies.get(node.random)
            node = node.next
        return before.next
