# Wrong: falls back to a shorter prefix of `needle` only once after a mismatch.
class Solution:
    def str_str(self, haystack: str, needle: str) -> int:
        borders = [0] * len(needle)

        def advance(matched: int, letter: str) -> int:
            if matched > 0 and needle[matched] != letter:
                matched = borders[matched - 1]
            return matched + 1 if needle[matched] == letter else 0

        for i in range(1, len(needle)):
            borders[i] = advance(borders[i - 1], needle[i])

        matched = 0
        for i, letter in enumerate(haystack):
            matched = advance(matched, letter)
            if matched == len(needle):
                return i - matched + 1
        return -1
