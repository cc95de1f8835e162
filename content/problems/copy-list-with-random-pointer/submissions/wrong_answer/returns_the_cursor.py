# Wrong: returns a null pointer instead of the head of the copy.
class Solution:
    def copy_random_list(self, head: RandomNode | None) -> RandomNode | None:
        copies = {None: None}
        node = head
        while node:
            copies[node] = RandomNode(node.val)
            node = node.next
        node = head
        while node:
            copies[node].next = copies[node.next]
            copies[node].random = copies[node.random]
            node = node.next
        return copies[node]
