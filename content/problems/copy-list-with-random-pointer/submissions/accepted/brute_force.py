class Solution:
    def copy_random_list(self, head: RandomNode | None) -> RandomNode | None:
        before = tail = RandomNode(0)
        node = head
        while node:
            tail.next = RandomNode(node.val)
            node, tail = node.next, tail.next

        node, copy = head, before.next
        while node:
            if node.random:
                # Walk from the head to the target, and as many steps through the copy.
                other, target = head, before.next
                while other is not node.random:
                    other, target = other.next, target.next
                copy.random = target
            node, copy = node.next, copy.next
        return before.next
