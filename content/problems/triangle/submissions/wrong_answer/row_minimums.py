# Wrong: adds up each row's smallest number, although those numbers may not form a path.
class Solution:
    def minimum_total(self, triangle):
        return sum(min(row) for row in triangle)
