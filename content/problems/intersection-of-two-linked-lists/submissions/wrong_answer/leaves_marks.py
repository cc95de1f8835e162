# Wrong: modifies the nodes of list A and doesn't restore them.
class Solution:
    def get_intersection_node(self, head_a, head_b):
        while head_a:
            head_a.val = -head_a.val
            head_a = head_a.next
        while head_b and head_b.val > 0:
            head_b = head_b.next
        return head_b
