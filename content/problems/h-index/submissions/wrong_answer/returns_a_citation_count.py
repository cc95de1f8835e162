# Wrong: assumes the h-index equals some paper's citation count.
class Solution:
    def h_index(self, citations: list[int]) -> int:
        for rank, count in enumerate(sorted(citations, reverse=True), 1):
            if rank >= count:
                return count
        return len(citations)
