# Searches a list of all values seen so far, which takes up to n²/2 steps.
class Solution:
    def delete_duplicates(self, head: ListNode | None) -> ListNode | None:
        seen: list[int] = []
        dummy = last = ListNode()
        node = head
        while node:
            if node.val not in seen:
                seen.append(node.val)
                last.next = ListNode(node.val)
                last = last.next
            node = node.next
        return dummy.next
