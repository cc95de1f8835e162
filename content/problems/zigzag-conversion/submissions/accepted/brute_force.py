class Solution:
    def convert(self, s: str, num_rows: int) -> str:
        if num_rows == 1:
            return s
        result = []
        for wanted in range(num_rows):
            row, step = 0, 1
            for character in s:
                if row == wanted:
                    result.append(character)
                row += step
                if row in (0, num_rows - 1):
                    step = -step
        return "".join(result)
