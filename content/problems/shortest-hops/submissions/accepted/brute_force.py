FAR = 1_000_000


class Solution:
    def shortest_hops(self, mesh: list[str]) -> int:
        rows, columns = len(mesh), len(mesh[0])
        # Padding, so that every core has four neighbors.
        hops = [[FAR] * (columns + 2) for _ in range(rows + 2)]
        if mesh[0][0] == ".":
            hops[1][1] = 0
        changed = True
        while changed:
            changed = False
            for r, row in enumerate(mesh, 1):
                for c, core in enumerate(row, 1):
                    best = 1 + min(hops[r - 1][c], hops[r + 1][c], hops[r][c - 1], hops[r][c + 1])
                    if core == "." and best < hops[r][c]:
                        hops[r][c] = best
                        changed = True
        return hops[rows][columns] if hops[rows][columns] < FAR else -1
