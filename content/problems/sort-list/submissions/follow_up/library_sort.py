# Lets the library sort the values, and writes them back.
class Solution:
    def sort_list(self, head: ListNode | None) -> ListNode | None:
        nodes = []
        while head:
            nodes.append(head)
            head = head.next
        for node, value in zip(nodes, sorted(node.val for node in nodes)):
            node.val = value
        return nodes[0] if nodes else None
