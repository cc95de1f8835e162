from math import prod

LETTERS = ["abc", "def", "ghi", "jkl", "mno", "pqrs", "tuv", "wxyz"]


class Solution:
    def letter_combinations(self, digits: str) -> list[str]:
        """Numbers the words from 0, and computes the letters of each from its number."""
        keys = [LETTERS[int(digit) - 2] for digit in digits]

        def word(number: int) -> str:
            chosen = []
            for letters in reversed(keys):
                number, index = divmod(number, len(letters))
                chosen.append(letters[index])
            return "".join(reversed(chosen))

        count = prod(len(letters) for letters in keys)
        return [word(number) for number in range(count)]
