# Wrong: tracks each position's possible letters separately, so one position can act as two
# different letters.
class Solution:
    def pyramid_transition(self, bottom: str, allowed: list[str]) -> bool:
        row = [{letter} for letter in bottom]
        while len(row) > 1:
            row = [
                {top for a, b, top in allowed if a in left and b in right}
                for left, right in zip(row, row[1:])
            ]
        return bool(row[0])
