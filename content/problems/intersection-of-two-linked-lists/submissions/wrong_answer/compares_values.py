# Wrong: compares values instead of nodes, although different nodes can have the same value.
class Solution:
    def get_intersection_node(self, head_a, head_b):
        seen = set()
        while head_b:
            seen.add(head_b.val)
            head_b = head_b.next
        while head_a and head_a.val not in seen:
            head_a = head_a.next
        return head_a
