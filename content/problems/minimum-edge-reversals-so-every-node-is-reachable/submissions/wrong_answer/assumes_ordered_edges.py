# Wrong: assumes each edge connects to node 0 through edges listed before it.
class Solution:
    def min_edge_reversals(self, n: int, edges: list[list[int]]) -> list[int]:
        offset = {0: 0}
        total = 0
        for u, v in edges:
            if u in offset:
                offset[v] = offset[u] + 1
            elif v in offset:
                offset[u] = offset[v] - 1
                total += 1
        return [total + offset.get(node, 0) for node in range(n)]
