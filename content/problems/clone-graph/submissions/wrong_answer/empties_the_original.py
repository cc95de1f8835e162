# Wrong: fails on every graph with an edge, for example because it changes the original graph.
from collections import deque

class Solution:
    def clone_graph(self, node):
        if not node:
            return None
        copies = {node.val: GraphNode(node.val)}
        queue = deque([node])
        while queue:
            original = queue.popleft()
            neighbors = []
            while original.neighbors:
                other = original.neighbors.pop(0)
                if other.val not in copies:
                    copies[other.val] = GraphNode(other.val)
                    queue.append(other)
                neighbors.append(copies[other.val])
            copies[original.val].neighbors = neighbors
        return copies[node.val]
