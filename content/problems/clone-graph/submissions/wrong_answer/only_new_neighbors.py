# Wrong: copies an edge only if it leads to an unvisited node, so the copy loses its cycles.
class Solution:
    def clone_graph(self, node: GraphNode | None) -> GraphNode | None:
        if node is None:
            return None
        copies = {node: GraphNode(node.val)}
        queue = deque([node])
        while queue:
            current = queue.popleft()
            for neighbor in current.neighbors:
                if neighbor not in copies:
                    copies[neighbor] = GraphNode(neighbor.val)
                    copies[current].neighbors.append(copies[neighbor])
                    copies[neighbor].neighbors.append(copies[current])
                    queue.append(neighbor)
        return copies[node]
