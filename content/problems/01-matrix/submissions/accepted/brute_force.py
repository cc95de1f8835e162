class Solution:
    def update_matrix(self, mat: list[list[int]]) -> list[list[int]]:
        rows, columns = len(mat), len(mat[0])
        zeros = [(i, j) for i in range(rows) for j in range(columns) if mat[i][j] == 0]

        def steps(r: int, c: int) -> int:
            return min(abs(r - i) + abs(c - j) for i, j in zeros)

        return [[steps(r, c) for c in range(columns)] for r in range(rows)]
