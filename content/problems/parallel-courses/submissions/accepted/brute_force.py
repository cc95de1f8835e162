class Solution:
    def minimum_semesters(self, n: int, relations: list[list[int]]) -> int:
        semester = [1] * (n + 1)
        for _ in range(n):
            changed = False
            for before, after in relations:
                if semester[after] <= semester[before]:
                    semester[after] = semester[before] + 1
                    changed = True
            if not changed:
                return max(semester)
        return -1
