# Wrong: doesn't update dependent cells when a cell gets a new formula.
class Excel:
    def __init__(self, height: int, width: str):
        self.values = {}
        self.formulas = {}
        self.cache = {}

    def set(self, row: int, column: str, val: int) -> None:
        self.formulas.pop((row, column), None)
        self.values[row, column] = val
        self.cache.clear()

    def get(self, row: int, column: str) -> int:
        cell = (row, column)
        if cell not in self.formulas:
            return self.values.get(cell, 0)
        if cell not in self.cache:
            self.cache[cell] = self._evaluate(self.formulas[cell])
        return self.cache[cell]

    def sum(self, row: int, column: str, numbers: list[str]) -> int:
        self.formulas[row, column] = numbers
        self.cache.pop((row, column), None)
        return self.get(row, column)

    def _evaluate(self, numbers):
        total = 0
        for entry in numbers:
            corners = entry.split(":")
            first, last = corners[0], corners[-1]
            for row in range(int(first[1:]), int(last[1:]) + 1):
                for code in range(ord(first[0]), ord(last[0]) + 1):
                    total += self.get(row, chr(code))
        return total
