class Solution:
    def lowest_common_ancestor(self, p: Node, q: Node) -> Node:
        first = p
        while first:
            second = q
            while second:
                if first is second:
                    return first
                second = second.parent
            first = first.parent
        raise ValueError("the nodes are in different trees")
