class Solution:
    def get_intersection_node(self, head_a: ListNode, head_b: ListNode) -> ListNode | None:
        first = head_a
        while first:
            second = head_b
            while second:
                if first is second:
                    return first
                second = second.next
            first = first.next
        return None
