class Solution:
    def count_errors(self, codes: list[int], queries: list[list[int]]) -> list[int]:
        before = [0]  # errors before each index
        for code in codes:
            before.append(before[-1] + (1 if code >= 500 else 0))
        return [before[last + 1] - before[first] for first, last in queries]
