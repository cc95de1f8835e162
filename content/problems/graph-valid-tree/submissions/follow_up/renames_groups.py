# Follow-up: goes through all nodes for every edge to give two groups the same number, which takes n² steps.
class Solution:
    def valid_tree(self, n: int, edges: list[list[int]]) -> bool:
        group = list(range(n))
        for a, b in edges:
            if group[a] == group[b]:
                return False
            old, new = group[a], group[b]
            group = [new if number == old else number for number in group]
        return len(edges) == n - 1
