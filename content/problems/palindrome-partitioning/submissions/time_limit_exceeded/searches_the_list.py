# Too slow: searches all the ways found so far for duplicates before it adds one.
class Solution:
    def partition(self, text: str) -> list[list[str]]:
        found = []

        def split(start, pieces):
            if start == len(text) and pieces not in found:
                found.append(pieces)
            for end in range(start + 1, len(text) + 1):
                piece = text[start:end]
                if piece == piece[::-1]:
                    split(end, pieces + [piece])

        split(0, [])
        return found
