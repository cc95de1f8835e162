class Solution:
    def is_one_edit_distance(self, s: str, t: str) -> bool:
        # i + j is already right for the first row and column.
        edits = [[i + j for j in range(len(t) + 1)] for i in range(len(s) + 1)]
        for i, a in enumerate(s, 1):
            for j, b in enumerate(t, 1):
                replace = edits[i - 1][j - 1] + (a != b)
                edits[i][j] = min(replace, edits[i - 1][j] + 1, edits[i][j - 1] + 1)
        return edits[-1][-1] == 1
