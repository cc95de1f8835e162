# Follow-up: indexes a list of the nodes, although there may be none.
class Solution:
    def middle_node(self, head: ListNode) -> ListNode:
        nodes = []
        while head:
            nodes.append(head)
            head = head.next
        return nodes[len(nodes) // 2]
