class SQL:
    """Keeps the rows of all tables as lines of text in one list."""

    def __init__(self, names: list[str], columns: list[int]):
        self._widths = dict(zip(names, columns))
        self._last_ids = dict.fromkeys(names, 0)
        self._lines: list[str] = []

    def ins(self, name: str, row: list[str]) -> bool:
        if self._widths.get(name) != len(row):
            return False
        self._last_ids[name] += 1
        self._lines.append(f"{name}:{self._last_ids[name]}," + ",".join(row))
        return True

    def rmv(self, name: str, row_id: int) -> None:
        self._lines = [line for line in self._lines if not line.startswith(f"{name}:{row_id},")]

    def sel(self, name: str, row_id: int, column_id: int) -> str:
        for line in self.exp(name):
            cells = line.split(",")
            if int(cells[0]) == row_id and column_id < len(cells):
                return cells[column_id]
        return "<null>"

    def exp(self, name: str) -> list[str]:
        prefix = name + ":"
        return [line.removeprefix(prefix) for line in self._lines if line.startswith(prefix)]
