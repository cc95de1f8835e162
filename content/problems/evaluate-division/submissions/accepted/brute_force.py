from itertools import product


class Solution:
    def calc_equation(
        self, equations: list[list[str]], values: list[float], queries: list[list[str]]
    ) -> list[float]:
        """Derives the ratio of every pair of variables."""
        table: dict[tuple[str, str], float] = {}
        for (a, b), value in zip(equations, values):
            table[a, b] = value
            table[b, a] = 1 / value
        names = {name for equation in equations for name in equation}
        for via, a, b in product(names, repeat=3):
            if (a, via) in table and (via, b) in table:
                table.setdefault((a, b), table[a, via] * table[via, b])
        return [table.get((c, d), -1.0) for c, d in queries]
