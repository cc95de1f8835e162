class Solution:
    def h_index(self, citations: list[int]) -> int:
        best = 0
        for h in range(1, len(citations) + 1):
            papers = sum(count >= h for count in citations)
            if papers >= h:
                best = h
        return best
