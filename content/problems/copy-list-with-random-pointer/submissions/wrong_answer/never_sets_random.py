# Wrong: never sets the random pointers of the copy.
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
            node = node.next
        return copies[head]
