# Wrong: compares two cells' parents instead of their roots, so it can merge an island with itself.
class Solution:
    def num_islands2(self, m: int, n: int, positions: list[list[int]]) -> list[int]:
        parent = {}

        def find(cell):
            while parent[cell] != cell:
                parent[cell] = parent[parent[cell]]
                cell = parent[cell]
            return cell

        counts = []
        islands = 0
        for row, col in positions:
            cell = (row, col)
            if cell not in parent:
                parent[cell] = cell
                islands += 1
                for neighbor in ((row - 1, col), (row + 1, col), (row, col - 1), (row, col + 1)):
                    if neighbor in parent:
                        if parent[cell] != parent[neighbor]:
                            parent[find(cell)] = find(neighbor)
                            islands -= 1
            counts.append(islands)
        return counts
