# Wrong: jumps from the bottom row straight to the top instead of moving back up.
class Solution:
    def convert(self, s: str, num_rows: int) -> str:
        rows = [[] for _ in range(num_rows)]
        period = num_rows
        for i, character in enumerate(s):
            phase = i % period
            rows[phase].append(character)
        return "".join("".join(row) for row in rows)
