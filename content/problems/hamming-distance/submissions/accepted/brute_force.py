def digits(word: int) -> str:
    return format(word % 2**64, "064b")  # two's complement, if it's negative


class Solution:
    def hamming_distance(self, first: list[int], second: list[int]) -> int:
        distance = 0
        for a, b in zip(first, second):
            distance += sum(x != y for x, y in zip(digits(a), digits(b)))
        return distance
