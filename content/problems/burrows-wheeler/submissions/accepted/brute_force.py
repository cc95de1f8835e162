class Solution:
    def restore(self, last: str) -> str:
        """Rebuilds the whole table, one column at a time."""
        rows = [""] * len(last)
        for _ in last:
            rows = sorted(character + row for character, row in zip(last, rows))
        return next(row[:-1] for row in rows if row.endswith("$"))
