# Wrong: leaves out the response at index `first`.
class Solution:
    def count_errors(self, codes: list[int], queries: list[list[int]]) -> list[int]:
        before = [0]
        for code in codes:
            before.append(before[-1] + (1 if code >= 500 else 0))
        return [before[last + 1] - before[first + 1] for first, last in queries]
