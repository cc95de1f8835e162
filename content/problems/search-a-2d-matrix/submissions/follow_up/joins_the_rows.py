from bisect import bisect_left


# Follow-up: joins the rows one by one, and copies everything before them each time.
class Solution:
    def search_matrix(self, matrix: list[list[int]], target: int) -> bool:
        joined: list[int] = []
        for row in matrix:
            joined = joined + row
        i = bisect_left(joined, target)
        return i < len(joined) and joined[i] == target
