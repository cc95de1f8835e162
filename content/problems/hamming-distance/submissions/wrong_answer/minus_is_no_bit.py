# Wrong: counts the bits of a negative XOR's absolute value instead of its two's complement
# representation.
class Solution:
    def hamming_distance(self, first: list[int], second: list[int]) -> int:
        return sum(bin(a ^ b).count("1") for a, b in zip(first, second))
