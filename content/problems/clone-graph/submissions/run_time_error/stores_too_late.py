# Wrong: fails on every graph with an edge, for example because it keeps revisiting the same nodes.
class Solution:
    def clone_graph(self, node: GraphNode | None) -> GraphNode | None:
        copies = {}

        def copy(original):
            if original in copies:
                return copies[original]
            copied = GraphNode(original.val, [copy(each) for each in original.neighbors])
            copies[original] = copied
            return copied

        return copy(node) if node else None
