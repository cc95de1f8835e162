# Wrong: ignores edges to lower-numbered nodes.
class Solution:
    def all_paths_source_target(self, graph: list[list[int]]) -> list[list[int]]:
        paths, path = [], []

        def visit(node: int) -> None:
            path.append(node)
            if node == len(graph) - 1:
                paths.append(path.copy())
            else:
                for neighbor in graph[node]:
                    if neighbor > node:
                        visit(neighbor)
            path.pop()

        visit(0)
        return paths
