# Wrong: crashes when a random pointer is null.
class Solution:
    def copy_random_list(self, head: RandomNode | None) -> RandomNode | None:
        copies = {}
        node = head
        while node:
            copies[node] = RandomNode(node.val)
            node = node.next
        node = head
        while node:
            copies[node].next = copies.get(node.next)
            copies[node].random = copies[node.random]
            node = node.next
        return copies.get(head)
