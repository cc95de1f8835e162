from itertools import permutations


class Solution:
    def alien_order(self, words: list[str]) -> str:
        """Tries every order of the letters."""
        letters = dict.fromkeys("".join(words))  # without duplicates
        for order in permutations(letters):
            translated = [[order.index(letter) for letter in word] for word in words]
            if translated == sorted(translated):
                return "".join(order)
        return ""
