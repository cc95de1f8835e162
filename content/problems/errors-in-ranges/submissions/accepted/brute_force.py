class Solution:
    def count_errors(self, codes: list[int], queries: list[list[int]]) -> list[int]:
        """Scans the range of each query."""
        return [sum(code >= 500 for code in codes[first : last + 1]) for first, last in queries]
