# Wrong: assumes a string that fits in one cycle doesn't change.
class Solution:
    def convert(self, s: str, num_rows: int) -> str:
        rows = [[] for _ in range(num_rows)]
        period = max(1, 2 * num_rows - 2)
        if len(s) <= period:
            return s
        for i, character in enumerate(s):
            phase = i % period
            rows[min(phase, period - phase)].append(character)
        return "".join("".join(row) for row in rows)
