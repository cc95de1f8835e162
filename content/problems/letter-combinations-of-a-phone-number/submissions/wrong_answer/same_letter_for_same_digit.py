from itertools import product

LETTERS = ["abc", "def", "ghi", "jkl", "mno", "pqrs", "tuv", "wxyz"]


# Wrong: uses the same letter every time a digit repeats, so `22` never gives `ab`.
class Solution:
    def letter_combinations(self, digits: str) -> list[str]:
        distinct = sorted(set(digits))
        words = []
        for choice in product(*(LETTERS[int(digit) - 2] for digit in distinct)):
            letter_of = dict(zip(distinct, choice))
            words.append("".join(letter_of[digit] for digit in digits))
        return words
