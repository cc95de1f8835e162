# Copies the second array into the free space and lets the library sort.
class Solution:
    def merge(self, first: list[int], count: int, second: list[int]) -> None:
        first[count:] = second
        first.sort()
