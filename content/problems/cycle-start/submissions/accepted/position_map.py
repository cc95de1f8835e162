class Solution:
    def detectCycle(self, head: ListNode | None) -> ListNode | None:
        visited: set[ListNode] = set()
        node = head
        while node and node not in visited:
            visited.add(node)
            node = node.next
        return node
