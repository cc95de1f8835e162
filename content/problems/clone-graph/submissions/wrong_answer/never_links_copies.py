# Wrong: returns a copy of the given node without any neighbors.
class Solution:
    def clone_graph(self, node: GraphNode | None) -> GraphNode | None:
        copies: dict[GraphNode, GraphNode] = {}

        def clone(original: GraphNode) -> GraphNode:
            if original not in copies:
                copies[original] = GraphNode(original.val)
                for neighbor in original.neighbors:
                    clone(neighbor)
            return copies[original]

        return clone(node) if node else None
