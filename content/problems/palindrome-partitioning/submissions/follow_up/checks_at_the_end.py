# Checks the pieces only after the whole text is split: 2ⁿ⁻¹ ways.
class Solution:
    def partition(self, text: str) -> list[list[str]]:
        ways = []

        def split(start: int, pieces: list[str]) -> None:
            if start == len(text):
                if all(piece == piece[::-1] for piece in pieces):
                    ways.append(pieces)
                return
            for end in range(start + 1, len(text) + 1):
                split(end, pieces + [text[start:end]])

        split(0, [])
        return ways
