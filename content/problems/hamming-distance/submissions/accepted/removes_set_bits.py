MASK = 2**64 - 1  # without it, a negative number has infinitely many set bits


class Solution:
    def hamming_distance(self, first: list[int], second: list[int]) -> int:
        distance = 0
        for a, b in zip(first, second):
            rest = (a ^ b) & MASK
            while rest:
                rest &= rest - 1  # clears the lowest set bit
                distance += 1
        return distance
