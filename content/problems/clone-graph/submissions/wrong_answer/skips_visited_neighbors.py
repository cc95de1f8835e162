# Wrong: leaves out the edges to neighbors that it has already visited.
class Solution:
    def clone_graph(self, node: GraphNode | None) -> GraphNode | None:
        copies: dict[GraphNode, GraphNode] = {}

        def clone(original: GraphNode) -> GraphNode:
            if original not in copies:
                copies[original] = GraphNode(original.val)
                for neighbor in original.neighbors:
                    if neighbor not in copies:
                        copies[original].neighbors.append(clone(neighbor))
            return copies[original]

        return clone(node) if node else None
