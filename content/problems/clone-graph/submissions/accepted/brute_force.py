class Solution:
    def clone_graph(self, node: GraphNode | None) -> GraphNode | None:
        """Collects the originals in a list, and finds each copy by its position there."""
        if node is None:
            return None
        originals = [node]
        copies = [GraphNode(node.val)]
        for original, copy in zip(originals, copies):  # both grow during the loop
            for neighbor in original.neighbors:
                if neighbor not in originals:
                    originals.append(neighbor)
                    copies.append(GraphNode(neighbor.val))
                copy.neighbors.append(copies[originals.index(neighbor)])
        return copies[0]
