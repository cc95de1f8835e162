# Wrong: relabels only the two ends of an edge instead of their whole components.
class Solution:
    def count_components(self, n: int, edges: list[list[int]]) -> int:
        label = list(range(n))
        for a, b in edges:
            label[a] = label[b] = min(label[a], label[b])
        return len(set(label))
