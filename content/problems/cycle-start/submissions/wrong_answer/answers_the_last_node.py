# Wrong: finds the last node of the cycle instead of the first.
class Solution:
    def cycle_start(self, head: ListNode | None) -> int:
        seen: set[ListNode] = set()
        node = head
        while node:
            if node in seen:
                return len(seen) - 1
            seen.add(node)
            node = node.next
        return -1
