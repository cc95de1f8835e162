# Follow-up: searches the list for the target of each random pointer.
class Solution:
    def copy_random_list(self, head: RandomNode | None) -> RandomNode | None:
        originals = []
        node = head
        while node:
            originals.append(node)
            node = node.next
        copies = [RandomNode(node.val) for node in originals]
        for i, node in enumerate(originals):
            copies[i].next = copies[i + 1] if i + 1 < len(copies) else None
            if node.random:
                copies[i].random = copies[originals.index(node.random)]
        return copies[0] if copies else None
