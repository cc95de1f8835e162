# Wrong: leaves out papers with exactly `h` citations.
class Solution:
    def h_index(self, citations: list[int]) -> int:
        return sum(count > rank for rank, count in enumerate(sorted(citations, reverse=True), 1))
