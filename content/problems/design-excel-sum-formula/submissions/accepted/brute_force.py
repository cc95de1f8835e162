from collections import defaultdict

Cell = tuple[int, str]


class Excel:
    """Recalculates all formulas until no value changes."""

    def __init__(self, height: int, width: str):
        self._values: dict[Cell, int] = defaultdict(int)
        self._sources: dict[Cell, list[Cell]] = {}

    def set(self, row: int, column: str, val: int) -> None:
        self._sources.pop((row, column), None)
        self._values[row, column] = val

    def get(self, row: int, column: str) -> int:
        changed = True
        while changed:
            changed = False
            for cell, sources in self._sources.items():
                total = sum(self._values[source] for source in sources)
                changed |= total != self._values[cell]
                self._values[cell] = total
        return self._values[row, column]

    def sum(self, row: int, column: str, numbers: list[str]) -> int:
        cells = []
        for entry in numbers:
            corners = entry.split(":")
            first, last = corners[0], corners[-1]
            for r in range(int(first[1:]), int(last[1:]) + 1):
                for c in range(ord(first[0]), ord(last[0]) + 1):
                    cells.append((r, chr(c)))
        self._sources[row, column] = cells
        return self.get(row, column)
