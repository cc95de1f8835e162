class Solution:
    def copy_random_list(self, head: RandomNode | None) -> RandomNode | None:
        """Inserts each copy after its original, and separates the lists at the end."""
        node = head
        while node:
            copy = RandomNode(node.val)
            copy.next = node.next
            node.next = copy
            node = copy.next

        node = head
        while node:
            node.next.random = node.random.next if node.random else None
            node = node.next.next

        first = head.next if head else None
        node = head
        while node:
            copy = node.next
            node.next = copy.next
            copy.next = copy.next.next if copy.next else None
            node = node.next
        return first
