# Wrong: misses an intersection at the last node.
class Solution:
    def get_intersection_node(self, head_a, head_b):
        seen = set()
        while head_a.next:
            seen.add(head_a)
            head_a = head_a.next
        while head_b and head_b not in seen:
            head_b = head_b.next
        return head_b
