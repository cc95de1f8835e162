# Wrong: always takes the longest palindromic prefix, so it returns only one partition.
class Solution:
    def partition(self, s: str) -> list[list[str]]:
        pieces = []
        start = 0
        while start < len(s):
            end = len(s)
            while s[start:end] != s[start:end][::-1]:
                end -= 1
            pieces.append(s[start:end])
            start = end
        return [pieces]
