class Solution:
    def detectCycle(self, head: ListNode | None) -> ListNode | None:
        visited: list[ListNode] = []
        node = head
        while node and node not in visited:
            visited.append(node)
            node = node.next
        return node
