class Solution:
    def rotate_right(self, head: ListNode | None, k: int) -> ListNode | None:
        nodes = []
        node = head
        while node:
            nodes.append(node)
            node = node.next
        values = [node.val for node in nodes]
        for i, value in enumerate(values):
            nodes[(i + k) % len(nodes)].val = value
        return head
