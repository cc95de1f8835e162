# Wrong: accepts rows that have too few columns.
class SQL:
    def __init__(self, names: list[str], columns: list[int]):
        self.widths = dict(zip(names, columns))
        self.last_id = dict.fromkeys(names, 0)
        self.rows = {name: {} for name in names}

    def ins(self, name: str, row: list[str]) -> bool:
        if len(row) > self.widths.get(name, 0):
            return False
        self.last_id[name] += 1
        self.rows[name][self.last_id[name]] = row
        return True

    def rmv(self, name: str, row_id: int) -> None:
        self.rows.get(name, {}).pop(row_id, None)

    def sel(self, name: str, row_id: int, column_id: int) -> str:
        row = self.rows.get(name, {}).get(row_id, [])
        return row[column_id - 1] if column_id <= len(row) else "<null>"

    def exp(self, name: str) -> list[str]:
        rows = self.rows.get(name, {})
        return [",".join([str(row_id), *rows[row_id]]) for row_id in rows]
