# Wrong: assumes a parent has a smaller number than its child.
class Solution:
    def min_edge_reversals(self, n: int, edges: list[list[int]]) -> list[int]:
        answer = [sum(u > v for u, v in edges)] * n
        for u, v in sorted(edges, key=max):
            if u < v:
                answer[v] = answer[u] + 1
            else:
                answer[u] = answer[v] - 1
        return answer
